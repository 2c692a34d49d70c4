package io.redtier.kubectl.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * A new RedisCluster that restores a backup with the settings of its source. Pure.
 *
 * @param notes what the user has to check before applying it
 */
public record RestoreManifest(ObjectNode object, List<String> notes) {

    /** The longest name of a RedisCluster. */
    public static final int MAX_NAME = 40;

    private static final String SUFFIX = "-restored";

    /** Returns the name for a restored copy of a RedisCluster. */
    public static String defaultName(String source) {
        return source.substring(0, Math.min(source.length(), MAX_NAME - SUFFIX.length())) + SUFFIX;
    }

    /** Returns the manifest of the RedisCluster {@code name}. */
    public static RestoreManifest of(BackupSummary backup, String apiVersion, ObjectNode sourceSpec, String name) {
        ObjectNode spec = sourceSpec.deepCopy();
        spec.remove(List.of("paused", "source"));
        spec.withObjectProperty("restoreFrom").retain("resources").put("backup", backup.name());
        List<String> notes = new ArrayList<>();
        if (!name.equals(backup.cluster())) {
            if (spec.remove("externalAccess") != null) {
                notes.add("spec.externalAccess is omitted, because its addresses and ports belong to "
                        + backup.cluster());
            }
            if (spec.path("tls").has("secretRef")) {
                notes.add("the certificate of spec.tls.secretRef must be valid for the Services of " + name);
            }
            if (spec.path("services").findValue("annotations") != null) {
                notes.add("check the annotations in spec.services for DNS names that belong to " + backup.cluster());
            }
        }
        ObjectNode object = spec.objectNode().put("apiVersion", apiVersion).put("kind", "RedisCluster");
        object.putObject("metadata").put("name", name).put("namespace", backup.namespace());
        object.set("spec", spec);
        return new RestoreManifest(object, List.copyOf(notes));
    }
}
