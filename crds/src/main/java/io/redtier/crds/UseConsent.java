package io.redtier.crds;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;

/**
 * Whether a RedisCluster or ExternalRedis may use an object of its namespace. The operator may read and mount them all, and the author
 * of the resource perhaps none; so whoever may change the object says it, by a label. Pure.
 */
public final class UseConsent {

    public static final String LABEL = "redtier.io/use";
    public static final String ALLOWED = "allowed";

    private UseConsent() {}

    /** Whether {@code object} has the label. */
    public static boolean isGiven(HasMetadata object) {
        return object.getMetadata().getLabels() != null
                && ALLOWED.equals(object.getMetadata().getLabels().get(LABEL));
    }

    /** What gives it. */
    public static String command(String kind, String name, String namespace) {
        return "kubectl label " + kind.toLowerCase(Locale.ROOT) + " " + name + " -n " + namespace + " " + LABEL + "="
                + ALLOWED;
    }
}
