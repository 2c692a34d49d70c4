package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;

/** Converts between Kubernetes quantities and numbers: cores for CPU, bytes for memory and storage. Pure. */
public final class Amounts {

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    static final String STORAGE = "ephemeral-storage";

    private static final long MEBIBYTE = 1 << 20;

    private Amounts() {}

    /** Returns a request; {@code resources} may be null. */
    public static Optional<BigDecimal> request(ResourceRequirements resources, String resource) {
        return of(resources == null ? null : resources.getRequests(), resource);
    }

    /** Returns a limit; {@code resources} may be null. */
    public static Optional<BigDecimal> limit(ResourceRequirements resources, String resource) {
        return of(resources == null ? null : resources.getLimits(), resource);
    }

    static Optional<BigDecimal> of(Map<String, Quantity> amounts, String resource) {
        return Optional.ofNullable(amounts).map(all -> all.get(resource)).map(Quantity::getNumericalAmount);
    }

    /**
     * Formats an amount in the canonical form of the API server, which would otherwise rewrite it. Fractions of a
     * millicore or byte are rounded up.
     */
    public static String format(String resource, BigDecimal amount) {
        if (resource.endsWith(CPU)) {
            long millis = amount.movePointRight(3).setScale(0, RoundingMode.UP).longValue();
            return millis % 1000 == 0 ? String.valueOf(millis / 1000) : millis + "m";
        }
        long units = amount.setScale(0, RoundingMode.UP).longValue();
        if (units == 0 || units % MEBIBYTE != 0) {
            return String.valueOf(units);
        }
        long mebibytes = units / MEBIBYTE;
        return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
    }

    /** Rounds to whole millicores or mebibytes. */
    public static BigDecimal round(String resource, BigDecimal amount, RoundingMode mode) {
        BigDecimal unit = resource.equals(CPU) ? new BigDecimal("0.001") : BigDecimal.valueOf(MEBIBYTE);
        return amount.divide(unit, 0, mode).multiply(unit);
    }
}
