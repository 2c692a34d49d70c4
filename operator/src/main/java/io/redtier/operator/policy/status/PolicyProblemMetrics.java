package io.redtier.operator.policy.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.PolicyConditions.NotIntercepted;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.watch.PolicyIndexer;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prometheus metrics of the policies that are not in effect, that requests bypass, or whose caches reject loads. Healthy policies
 * have none, because there may be thousands. Thread-safe.
 */
@ApplicationScoped
public class PolicyProblemMetrics {

    private static final String NAME = "redtier.policy.problem";

    private final MeterRegistry registry;
    private final Map<Tags, List<Meter>> shown = new HashMap<>();

    public PolicyProblemMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** To be called after each change of a policy or its status, and when it is gone. */
    public synchronized void changed(HasMetadata object, boolean gone) {
        Tags policy = Tags.of(
                "namespace", object.getMetadata().getNamespace(),
                "kind", object.getKind(),
                "name", object.getMetadata().getName());
        List<Meter> before = shown.remove(policy);
        if (before != null) {
            before.forEach(registry::remove);
        }
        if (gone) {
            return;
        }
        List<Meter> meters = new ArrayList<>(rejectedLoads(object));
        for (Condition problem : problems(object)) {
            meters.add(Gauge.builder(NAME, () -> 1)
                    .description("1 for each policy that is not in effect or that requests bypass")
                    .tags(policy.and(
                            "rediscluster", Placeholder.is(object) ? "" : clusters(PolicyIndexer.read(object))))
                    .tags("type", problem.getType(), "reason", problem.getReason())
                    .register(registry));
        }
        if (!meters.isEmpty()) {
            shown.put(policy, meters);
        }
    }

    private List<Gauge> rejectedLoads(HasMetadata object) {
        if (!(object instanceof CachePolicy policy)
                || policy.getStatus() == null
                || policy.getStatus().getCaches() == null) {
            return List.of();
        }
        return policy.getStatus().getCaches().stream()
                .filter(cache -> cache.getRejectedLoads() != null && cache.getRejectedLoads() > 0)
                .map(cache -> Gauge.builder("redtier.policy.cache.rejected.loads", cache::getRejectedLoads)
                        .description("Reads that the loadLimit of a cache has rejected in a recent minute")
                        .tag("namespace", policy.getMetadata().getNamespace())
                        .tag("name", policy.getMetadata().getName())
                        .tag("cache", cache.getName())
                        .register(registry))
                .toList();
    }

    /** To be called when another operator may act from now on. */
    public synchronized void clear() {
        shown.values().forEach(meters -> meters.forEach(registry::remove));
        shown.clear();
    }

    private static List<Condition> problems(HasMetadata object) {
        if (!(object instanceof CustomResource<?, ?> policy) || !(policy.getStatus() instanceof PolicyStatus status)) {
            return List.of();
        }
        return Stream.concat(
                        Enforced.TYPE.findIn(status.getConditions()).stream()
                                .filter(condition -> !"True".equals(condition.getStatus()))
                                .filter(condition -> !Enforced.SCALED_TO_ZERO.matches(condition))
                                // The policies of a standby wait for as long as nothing is wrong.
                                .filter(condition -> !Enforced.WAITING_FOR_PROMOTION.matches(condition)),
                        NotIntercepted.TYPE.findIn(status.getConditions()).stream()
                                .filter(condition -> "True".equals(condition.getStatus())))
                .toList();
    }

    private static String clusters(Policy policy) {
        return policy.clusters().stream()
                .map(cluster -> cluster.namespace().equals(policy.id().namespace()) ? cluster.name() : cluster.text())
                .collect(Collectors.joining(","));
    }
}
