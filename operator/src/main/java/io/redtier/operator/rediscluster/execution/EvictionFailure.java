package io.redtier.operator.rediscluster.execution;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Why the API server has not evicted a pod. */
enum EvictionFailure {
    /** The pod is gone, or was replaced. */
    POD_CHANGED,
    /** The pod's PodDisruptionBudget allows no eviction now. */
    BUDGET,
    /** RBAC or admission forbids the eviction, so that a retry would not help. */
    FORBIDDEN,
    /** The request was not decided, for example because of throttling or an expired token. */
    UNDECIDED;

    private static final int HTTP_TOO_MANY_REQUESTS = 429;
    /** Webhooks and admission policies choose their status code, so only the message identifies them. */
    private static final Pattern ADMISSION = Pattern.compile("denied (the )?request");

    static EvictionFailure of(KubernetesClientException error) {
        Optional<Status> status = Optional.ofNullable(error.getStatus());
        if (status.map(Status::getDetails).filter(EvictionFailure::namesBudget).isPresent()) {
            return BUDGET;
        }
        boolean denied =
                status.map(Status::getMessage).filter(ADMISSION.asPredicate()).isPresent();
        return switch (error.getCode()) {
            case HTTP_NOT_FOUND, HTTP_CONFLICT -> POD_CHANGED;
            case HTTP_UNAUTHORIZED, HTTP_TOO_MANY_REQUESTS -> UNDECIDED;
            case HTTP_FORBIDDEN -> FORBIDDEN;
            default -> denied && error.getCode() < HTTP_INTERNAL_ERROR ? FORBIDDEN : UNDECIDED;
        };
    }

    /** A budget is the cause of a 429, or the subject of a 403 if it has too many unconfirmed evictions. */
    private static boolean namesBudget(StatusDetails details) {
        return "poddisruptionbudget".equals(details.getKind())
                || details.getCauses().stream().anyMatch(cause -> "DisruptionBudget".equals(cause.getReason()));
    }
}
