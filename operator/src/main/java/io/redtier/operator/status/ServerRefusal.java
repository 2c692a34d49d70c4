package io.redtier.operator.status;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A "no" of the API server that stays one until a person acts: a quota, a policy of the namespace, its deletion. Pure.
 */
public final class ServerRefusal {

    /** Bad request, forbidden, no such namespace, too large, invalid: trying the same again at once does not help. */
    private static final Set<Integer> CODES = Set.of(400, 403, 404, 413, 422);

    /** What says which right is missing; quotas and admission are forbidding, too. */
    private static final Pattern RIGHT = Pattern.compile("cannot \\S+ resource \"");

    private ServerRefusal() {}

    /** Whether this is one; all else is for a retry to overcome. */
    public static boolean is(Exception failure) {
        return failure instanceof KubernetesClientException refused && CODES.contains(refused.getCode());
    }

    /** What the API server said. */
    public static String words(KubernetesClientException failure) {
        return failure.getStatus() != null && failure.getStatus().getMessage() != null
                ? failure.getStatus().getMessage()
                : failure.getMessage();
    }

    /** The same with what to do where the operator lacks a right, since its roles are not those of its chart. */
    public static String advice(KubernetesClientException failure) {
        String words = Brief.quote(words(failure));
        return lacksRight(failure)
                ? words + " (add this permission to the ClusterRole redtier-operator, or to the Role"
                        + " redtier-operator-resources in a namespace listed in the chart; helm upgrade with"
                        + " the operator's chart restores both)"
                : words;
    }

    /** What to do about a failure that comes of a missing right, however deep that is. */
    public static Optional<String> missingRight(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .filter(KubernetesClientException.class::isInstance)
                .map(KubernetesClientException.class::cast)
                .filter(ServerRefusal::lacksRight)
                .map(ServerRefusal::advice)
                .findFirst();
    }

    private static boolean lacksRight(KubernetesClientException failure) {
        return failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                && RIGHT.matcher(words(failure)).find();
    }
}
