package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.LimitRangeItem;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The LimitRanges and ResourceQuotas of a namespace. Immutable. */
public record NamespaceLimits(List<LimitRange> ranges, List<ResourceQuota> quotas) {

    public static final NamespaceLimits NONE = new NamespaceLimits(List.of(), List.of());

    private static final String CONTAINER = "Container";
    private static final String POD = "Pod";

    /** Reads both kinds from the API server. A kind that the operator may not list counts as absent. */
    public static NamespaceLimits read(KubernetesClient client, String namespace) {
        return new NamespaceLimits(
                unlessForbidden(
                        () -> client.limitRanges().inNamespace(namespace).list().getItems()),
                readQuotas(client, namespace));
    }

    /** Reads the ResourceQuotas; none if the operator may not list them. */
    public static List<ResourceQuota> readQuotas(KubernetesClient client, String namespace) {
        return unlessForbidden(
                () -> client.resourceQuotas().inNamespace(namespace).list().getItems());
    }

    /** Returns these limits without the quotas whose scopes exclude the pod. */
    public NamespaceLimits forPod(PodSpec pod) {
        return new NamespaceLimits(
                ranges,
                quotas.stream().filter(new PodUsage(pod, this)::isCoveredBy).toList());
    }

    private static <T> List<T> unlessForbidden(Supplier<List<T>> list) {
        try {
            return list.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    /** Returns the limit that a container without a limit gets. */
    public Optional<BigDecimal> defaultLimit(String resource) {
        return amounts(CONTAINER, LimitRangeItem::getDefault, resource).findFirst();
    }

    /** Returns the request that a container with neither a request nor a limit gets. */
    Optional<BigDecimal> defaultRequest(String resource) {
        return amounts(CONTAINER, LimitRangeItem::getDefaultRequest, resource).findFirst();
    }

    Optional<BigDecimal> min(String resource) {
        return amounts(CONTAINER, LimitRangeItem::getMin, resource).max(Comparator.naturalOrder());
    }

    /** Returns the least that the containers of a pod must request together. */
    public Optional<BigDecimal> podMin(String resource) {
        return amounts(POD, LimitRangeItem::getMin, resource).max(Comparator.naturalOrder());
    }

    /** Returns the highest limit of a container. The maximum of a pod also bounds each of its containers. */
    Optional<BigDecimal> max(String resource) {
        return lowest(LimitRangeItem::getMax, resource);
    }

    Optional<BigDecimal> maxRatio(String resource) {
        return lowest(LimitRangeItem::getMaxLimitRequestRatio, resource);
    }

    /** Returns whether a container without this limit is rejected. */
    boolean requiresLimit(String resource) {
        return hasQuota("limits." + resource)
                || max(resource).isPresent()
                || maxRatio(resource).isPresent();
    }

    /** Returns whether a container without this request is rejected. */
    boolean requiresRequest(String resource) {
        return hasQuota(resource) || hasQuota("requests." + resource);
    }

    private boolean hasQuota(String name) {
        return quotas.stream()
                .anyMatch(quota -> quota.getSpec() != null
                        && Amounts.of(quota.getSpec().getHard(), name).isPresent());
    }

    private Optional<BigDecimal> lowest(Function<LimitRangeItem, Map<String, Quantity>> field, String resource) {
        return Stream.concat(amounts(CONTAINER, field, resource), amounts(POD, field, resource))
                .min(Comparator.naturalOrder());
    }

    private Stream<BigDecimal> amounts(
            String type, Function<LimitRangeItem, Map<String, Quantity>> field, String resource) {
        return ranges.stream()
                .filter(range -> range.getSpec() != null && range.getSpec().getLimits() != null)
                .flatMap(range -> range.getSpec().getLimits().stream())
                .filter(item -> type.equals(item.getType()))
                .flatMap(item -> Amounts.of(field.apply(item), resource).stream());
    }
}
