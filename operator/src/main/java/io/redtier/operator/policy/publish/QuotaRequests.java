package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.SubjectUsageStatus;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.limit.SubjectUsage;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Shows or resets the usage of one subject when an annotation requests it. Only published limits are read, because a
 * rejected policy may name a Redis that its namespace must not use. Thread-safe.
 */
@ApplicationScoped
public class QuotaRequests {
    private static final long HALF_SECOND_MILLIS = 500;

    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final Clock clock;

    public QuotaRequests(PolicyWatch watch, KubernetesClient client, RedisDocuments redis, Clock clock) {
        this.endpoints = new ClusterEndpoints(watch, client);
        this.redis = redis;
        this.clock = clock;
    }

    /**
     * Returns the answer for the status, or null if the policy has no request. Each request is carried out once, and is
     * not retried: a reset that came hours later would surprise the administrator.
     *
     * @param onReset is told about a reset that was carried out now
     */
    public SubjectUsageStatus answer(
            Policy policy, Collection<PublishResult> targets, PolicyStatus before, Consumer<QuotaRequest> onReset) {
        if (policy.options().request().isEmpty()) {
            return null;
        }
        SubjectUsageStatus last = before == null ? null : before.getSubjectUsage();
        if (last != null && policy.options().request().equals(last.getRequest())) {
            return last;
        }
        SubjectUsageStatus status = new SubjectUsageStatus();
        status.setRequest(policy.options().request());
        status.setTime(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        Optional<QuotaRequest> request = QuotaRequest.parse(policy.options().request());
        if (request.isEmpty()) {
            status.setError("the annotation " + QuotaRequest.ANNOTATION
                    + " is malformed; use show/<Unix time>/<limit>//<subject>, or kubectl redtier quota");
            return status;
        }
        Optional<LimitEntry> limit = published(policy, targets, request.get().limit());
        if (limit.isEmpty()) {
            status.setError("the limit " + request.get().limit() + " is not in effect; see the Accepted condition");
            return status;
        }
        carryOut(policy.id().namespace(), request.get(), limit.get(), status);
        if (status.getError() == null && request.get().reset()) {
            onReset.accept(request.get());
        }
        return status;
    }

    private static Optional<LimitEntry> published(Policy policy, Collection<PublishResult> targets, String name) {
        return targets.stream()
                .filter(target -> Optional.ofNullable(target.decisions().get(policy.id()))
                        .filter(decision -> decision.inForce() != InForce.NOTHING)
                        .isPresent())
                .flatMap(target -> target.document().stream())
                .flatMap(document -> PolicyPart.of(policy.id(), document).limits().entrySet().stream())
                .filter(limit -> GatewayEntry.plainLimit(limit.getKey()).equals(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private void carryOut(String namespace, QuotaRequest request, LimitEntry limit, SubjectUsageStatus status) {
        ClusterId cluster = ClusterId.parse(limit.cluster());
        ClusterEndpoints.Known known = endpoints.find(namespace, Set.of(cluster));
        ClusterEndpoint endpoint = known.endpoints().get(cluster);
        if (endpoint == null) {
            status.setError(cluster.described() + ": " + known.problems().get(cluster) + "; try again later");
            return;
        }
        try {
            SubjectUsage.Usage usage = redis.readUsage(
                    endpoint,
                    new SubjectUsage(request.limit(), limit, request.subject(), request.plan(), clock::millis),
                    request.reset());
            status.setUsed(usage.used());
            status.setLimit(usage.limit());
            if (!usage.resetAfter().isZero() && !request.reset()) {
                Instant end = usage.periodEnd() == 0
                        ? clock.instant().plus(usage.resetAfter()).plusMillis(HALF_SECOND_MILLIS)
                        : Instant.ofEpochMilli(usage.periodEnd());
                status.setResetTime(end.truncatedTo(ChronoUnit.SECONDS).toString());
            }
        } catch (JedisException e) {
            status.setError(cluster.described() + ": " + Brief.quote(e.getMessage()) + "; try again later");
        }
    }
}
