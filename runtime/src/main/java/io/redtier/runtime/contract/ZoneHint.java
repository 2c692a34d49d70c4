package io.redtier.runtime.contract;

import java.util.List;
import java.util.Optional;

/**
 * Tells one instance of a workload which Redis nodes are in its zone. The operator stores the hint next to the
 * instance's report, in the hash {@link KeySchema#reportsKey}. Immutable.
 *
 * @param zone the zone of the instance's pod
 * @param addresses the IP addresses of the Redis nodes in that zone
 */
public record ZoneHint(String zone, List<String> addresses) {

    private static final String FIELD_PREFIX = "zone:";

    /** Copies the addresses. */
    public ZoneHint {
        addresses = List.copyOf(addresses);
    }

    /**
     * Returns the hash field of an instance's hint.
     *
     * @param reportField the field of the instance's report
     * @return the field of the hint
     */
    public static String field(String reportField) {
        return FIELD_PREFIX + reportField;
    }

    /**
     * Returns whether a hash field holds a hint.
     *
     * @param field a field of the hash
     * @return false for the field of a report
     */
    public static boolean isField(String field) {
        return field.startsWith(FIELD_PREFIX);
    }

    /**
     * Parses a stored hint.
     *
     * @param text the value of the field; null if the field does not exist
     * @return the hint; empty if there is none
     */
    public static Optional<ZoneHint> read(String text) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        List<String> words = List.of(text.strip().split(" ", -1));
        return Optional.of(new ZoneHint(words.get(0), words.subList(1, words.size())));
    }

    /**
     * Returns the stored form.
     *
     * @return the zone and the addresses, separated by spaces
     */
    public String write() {
        return (zone + " " + String.join(" ", addresses)).strip();
    }
}
