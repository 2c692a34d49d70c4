package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.LimitRangeItem;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.rollout.DeferredSettings;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.sizing.MemoryAdvice;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Default resources of Redis containers: requests, so that Redis is not the first to starve on a busy node, and the
 * limits that the namespace requires. Values in the spec always win. The defaults of a LimitRange apply unless they
 * leave too little memory for {@code maxMemory}.
 */
public final class DefaultRequests {

    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final String LIMIT = "limits.";
    private static final String CPU_LIMIT = "1";
    private static final String LEAST_CPU = "100m";
    private static final String MEMORY_WITHOUT_MAXIMUM = "64Mi";

    private static final long MEBIBYTE = 1 << 20;

    private DefaultRequests() {}

    /**
     * Adds the default requests and the image settings. Neither is worth a restart.
     *
     * @param onRead runs if the limits of the namespace are read, which are not watched
     */
    static StatefulSet add(
            StatefulSet wanted,
            RedisCluster cluster,
            ImageSource images,
            Runnable onRead,
            Context<RedisCluster> context) {
        Optional<StatefulSet> actual = PodTemplates.actual(wanted, context);
        return DeferredSettings.add(
                wanted,
                actual.filter(set -> images.isKept(wanted, set, cluster) && !hasNeverStarted(set)),
                images.former(cluster),
                () -> {
                    Map<String, String> latest = new TreeMap<>(images.settings(cluster));
                    onRead.run();
                    limits(cluster, context)
                            .map(ranges -> new NamespaceLimits(
                                    ranges,
                                    NamespaceLimits.readQuotas(
                                            context.getClient(),
                                            cluster.getMetadata().getNamespace())))
                            .ifPresent(limits -> latest.putAll(fitted(wanted, actual, cluster, limits)));
                    return actual.flatMap(set -> forResize(wanted, set, images.former(cluster), latest))
                            .orElse(latest);
                },
                DefaultRequests::putAll);
    }

    private static StatefulSet putAll(StatefulSet set, Map<String, String> settings) {
        return ImageSource.put(put(set, settings), settings);
    }

    /**
     * Returns the latest resources together with the other settings that the pods have, if the change is then only a resize.
     * Otherwise new probes or metadata would turn the resize into a restart. Pure.
     */
    static Optional<Map<String, String>> forResize(
            StatefulSet wanted, StatefulSet actual, List<Map<String, String>> former, Map<String, String> latest) {
        List<String> ofResources = List.of(CPU, MEMORY, LIMIT + CPU, LIMIT + MEMORY);
        return Stream.concat(DeferredSettings.used(actual).stream(), former.stream())
                .map(earlier -> {
                    Map<String, String> settings = new TreeMap<>(earlier);
                    ofResources.forEach(name -> settings.compute(name, (key, value) -> latest.get(key)));
                    return settings;
                })
                .filter(settings -> ResourceChange.isResize(actual, putAll(wanted, settings)))
                .findFirst();
    }

    /**
     * The requests that are added, by resource. Pure.
     *
     * @param limits of the namespace
     */
    static Map<String, String> of(RedisCluster cluster, Collection<LimitRange> limits) {
        Map<String, String> requests = new TreeMap<>();
        requests.put(CPU, LEAST_CPU);
        requests.put(
                MEMORY,
                Optional.ofNullable(cluster.getSpec().getMemory().getMaxMemory())
                        .map(DefaultRequests::withOverhead)
                        .orElse(MEMORY_WITHOUT_MAXIMUM));
        Optional.ofNullable(cluster.getSpec().getResources()).ifPresent(given -> {
            requests.keySet().removeAll(keys(given.getRequests()));
            requests.keySet().removeAll(keys(given.getLimits()));
        });
        // A request above the limit that a container gets there would keep the pod from being made.
        limits.stream()
                .flatMap(range -> range.getSpec().getLimits().stream())
                .flatMap(DefaultRequests::resources)
                .forEach(requests::remove);
        return requests;
    }

    /** Returns the settings for {@link #put}: the default requests, and the limits that the namespace requires. Pure. */
    static Map<String, String> fitted(
            StatefulSet wanted, Optional<StatefulSet> actual, RedisCluster cluster, NamespaceLimits limits) {
        ResourceRequirements given = cluster.getSpec().getResources();
        PodSpec pod = put(wanted, of(cluster, limits.ranges()))
                .getSpec()
                .getTemplate()
                .getSpec();
        boolean proven =
                actual.filter(DefaultRequests::hasWorkedWithInheritedLimit).isPresent();
        ResourceRequirements fitted = new ResourceFit(limits.forPod(pod), given, fallback(cluster, limits, proven))
                .apply(pod.getContainers().get(0).getResources());
        Map<String, String> settings = new TreeMap<>();
        for (String resource : List.of(CPU, MEMORY)) {
            if (Amounts.request(given, resource).isEmpty()
                    && fitted.getRequests().containsKey(resource)) {
                settings.put(resource, fitted.getRequests().get(resource).toString());
            }
            if (Amounts.limit(given, resource).isEmpty() && fitted.getLimits().containsKey(resource)) {
                settings.put(LIMIT + resource, fitted.getLimits().get(resource).toString());
            }
        }
        return settings;
    }

    /** Returns the resources of a new Redis container in a namespace that requires requests and limits. */
    public static ResourceRequirements fallback(RedisCluster cluster, NamespaceLimits limits) {
        return fallback(cluster, limits, false);
    }

    /**
     * Returns the fallback with the default memory limit of the namespace if that is enough, so that it is not
     * overridden. A higher limit might not fit the quota.
     *
     * @param proven whether the pods have worked with the default limit
     */
    private static ResourceRequirements fallback(RedisCluster cluster, NamespaceLimits limits, boolean proven) {
        long maxMemory = NodeMemoryLimit.of(cluster).orElse(0L);
        BigDecimal requested =
                Amounts.request(cluster.getSpec().getResources(), MEMORY).orElse(BigDecimal.ZERO);
        ResourceRequirementsBuilder fallback = new ResourceRequirementsBuilder(recommended(cluster));
        limits.defaultLimit(MEMORY)
                .filter(limit -> limit.compareTo(requested) >= 0)
                .filter(limit -> proven
                        ? limit.longValue() > maxMemory
                        : MemoryAdvice.of(cluster).isSafe(maxMemory, limit.longValue()))
                .ifPresent(limit -> fallback.addToLimits(MEMORY, new Quantity(limit.toPlainString())));
        return fallback.build();
    }

    private static ResourceRequirements recommended(RedisCluster cluster) {
        long maxMemory = NodeMemoryLimit.of(cluster).orElse(0L);
        return ResourceFit.fallback(
                LEAST_CPU,
                CPU_LIMIT,
                withOverhead(new Quantity(String.valueOf(maxMemory))),
                Amounts.format(
                        MEMORY, BigDecimal.valueOf(MemoryAdvice.of(cluster).limitFor(maxMemory))));
    }

    private static boolean hasWorkedWithInheritedLimit(StatefulSet set) {
        Container redis = set.getSpec().getTemplate().getSpec().getContainers().get(0);
        return TemplateRollback.hasWorked(set)
                && Amounts.limit(redis.getResources(), MEMORY).isEmpty();
    }

    /** Without pods, a new template restarts nothing. Admission may be rejecting the current template. */
    private static boolean hasNeverStarted(StatefulSet set) {
        return !TemplateRollback.hasWorked(set)
                && set.getStatus() != null
                && set.getStatus().getObservedGeneration() != null
                && Optional.ofNullable(set.getStatus().getReplicas()).orElse(0) == 0;
    }

    private static String withOverhead(Quantity maxMemory) {
        return MemoryAdvice.requestFor(Quantity.getAmountInBytes(maxMemory).longValue()) / MEBIBYTE + "Mi";
    }

    private static Stream<String> resources(LimitRangeItem item) {
        return Stream.of(item.getDefault(), item.getDefaultRequest(), item.getMax(), item.getMin())
                .flatMap(amounts -> keys(amounts).stream());
    }

    private static Collection<String> keys(Map<String, Quantity> amounts) {
        return amounts == null ? List.of() : amounts.keySet();
    }

    /**
     * Empty where the operator may not see them, for its rights are those of an earlier version: then nothing is added.
     */
    private static Optional<List<LimitRange>> limits(RedisCluster cluster, Context<RedisCluster> context) {
        try {
            return Optional.of(context.getClient()
                    .limitRanges()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .list()
                    .getItems());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Writes requests into the template. They may be those of an earlier spec: of what this one names they say nothing.
     */
    static StatefulSet put(StatefulSet set, Map<String, String> settings) {
        Container redis = set.getSpec().getTemplate().getSpec().getContainers().get(0);
        ResourceRequirements given = Optional.ofNullable(redis.getResources()).orElseGet(ResourceRequirements::new);
        Map<String, String> missing = new TreeMap<>(settings);
        missing.keySet().retainAll(List.of(CPU, MEMORY));
        missing.keySet().removeAll(keys(given.getRequests()));
        missing.keySet().removeAll(keys(given.getLimits()));
        Map<String, Quantity> limits = new TreeMap<>();
        for (String resource : List.of(CPU, MEMORY)) {
            if (settings.containsKey(LIMIT + resource)
                    && Amounts.limit(given, resource).isEmpty()) {
                limits.put(resource, new Quantity(settings.get(LIMIT + resource)));
            }
        }
        if (missing.isEmpty() && limits.isEmpty()) {
            return set;
        }
        ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder(given).addToLimits(limits);
        missing.forEach((resource, amount) -> resources.addToRequests(resource, new Quantity(amount)));
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .setToContainers(
                        0,
                        new ContainerBuilder(redis)
                                .withResources(resources.build())
                                .build())
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
