package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides whether pods can be replaced within the ResourceQuotas. A dry run alone cannot tell, because it also counts
 * the pod that would be deleted first. Pure.
 */
final class QuotaRoom {

    private QuotaRoom() {}

    /**
     * Returns why a replacement would be rejected; empty if all replacements fit.
     *
     * @param next the spec of each new pod
     * @param replaced the existing pods, in the order in which they are replaced one at a time
     * @param dryRun the API server's rejection of one additional pod with the spec {@code next}, if any
     */
    static Optional<String> rejection(
            NamespaceLimits limits, PodSpec next, List<PodSpec> replaced, Optional<String> dryRun) {
        Optional<ExceededQuota> exceeded = dryRun.flatMap(ExceededQuota::parse);
        if (dryRun.isPresent() && exceeded.isEmpty()) {
            // Quotas are the last admission check, so an exceeded quota means that all other checks have passed.
            return dryRun;
        }
        PodUsage added = new PodUsage(next, limits);
        Map<String, Quantity> exact = exceeded.map(ExceededQuota::requested).orElse(Map.of());
        if (exceeded.flatMap(found -> shortage(found.quota(), added, exact, replaced.subList(0, 1)))
                .isPresent()) {
            return dryRun;
        }
        List<ResourceQuota> quotas = new ArrayList<>(limits.quotas());
        exceeded.ifPresent(found -> quotas.add(found.quota()));
        return quotas.stream()
                .filter(quota -> quota.getStatus() != null && added.isCoveredBy(quota))
                .flatMap(quota -> shortage(quota, added, exact, replaced).stream())
                .findFirst();
    }

    /**
     * Returns {@code next} with the default PriorityClass if it names no class. The operator may not list
     * PriorityClasses, so it takes the default from a running pod whose template names no class either.
     *
     * @param former the template of {@code running}
     */
    static PodSpec withDefaultClass(PodSpec next, PodSpec former, PodSpec running) {
        return namesClass(next) || namesClass(former)
                ? next
                : next.edit()
                        .withPriorityClassName(running.getPriorityClassName())
                        .build();
    }

    private static boolean namesClass(PodSpec pod) {
        return pod.getPriorityClassName() != null && !pod.getPriorityClassName().isEmpty();
    }

    private static Optional<String> shortage(
            ResourceQuota quota, PodUsage added, Map<String, Quantity> exact, List<PodSpec> replaced) {
        for (String name : new TreeSet<>(quota.getStatus().getHard().keySet())) {
            BigDecimal each = Amounts.of(exact, name).orElseGet(() -> added.of(name));
            BigDecimal hard = Amounts.of(quota.getStatus().getHard(), name).orElseThrow();
            BigDecimal used = Amounts.of(quota.getStatus().getUsed(), name).orElse(BigDecimal.ZERO);
            BigDecimal peak = BigDecimal.ZERO;
            for (PodSpec pod : replaced) {
                PodUsage freed = new PodUsage(pod, NamespaceLimits.NONE);
                used = used.add(each).subtract(freed.isCoveredBy(quota) ? freed.of(name) : BigDecimal.ZERO);
                peak = peak.max(used);
            }
            if (each.signum() > 0 && peak.compareTo(hard) > 0) {
                return Optional.of("exceeded quota: " + quota.getMetadata().getName() + ", needed to replace "
                        + (replaced.size() == 1 ? "the pod" : replaced.size() + " pods") + ": " + name + "="
                        + Amounts.format(name, peak) + ", limited: " + name + "=" + Amounts.format(name, hard));
            }
        }
        return Optional.empty();
    }
}
