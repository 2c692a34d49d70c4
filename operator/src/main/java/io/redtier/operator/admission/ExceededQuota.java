package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The figures in the API server's message "exceeded quota". They are exact, because they include the containers that
 * webhooks inject, but they cover only the exceeded resources of the first exceeded quota. Immutable.
 *
 * @param quota a ResourceQuota with only the name and the status
 */
record ExceededQuota(ResourceQuota quota, Map<String, Quantity> requested) {

    private static final Pattern MESSAGE =
            Pattern.compile("exceeded quota: (\\S+), requested: (\\S+), used: (\\S+), limited: (\\S+)");
    private static final Pattern AMOUNT = Pattern.compile("([^,=]+)=([^,]+)");

    static Optional<ExceededQuota> parse(String message) {
        Matcher found = MESSAGE.matcher(message);
        if (!found.find()) {
            return Optional.empty();
        }
        ResourceQuota quota = new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName(found.group(1))
                .endMetadata()
                .withNewStatus()
                .withUsed(amounts(found.group(3)))
                .withHard(amounts(found.group(4)))
                .endStatus()
                .build();
        return Optional.of(new ExceededQuota(quota, amounts(found.group(2))));
    }

    private static Map<String, Quantity> amounts(String text) {
        return AMOUNT.matcher(text)
                .results()
                .collect(Collectors.toMap(pair -> pair.group(1), pair -> new Quantity(pair.group(2))));
    }
}
