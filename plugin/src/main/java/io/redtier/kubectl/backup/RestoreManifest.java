package io.redtier.kubectl.backup;

import com.fasterxml.jackson.databind.JsonNode;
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
    private static final String MIN_REPLICAS = "min-replicas-to-write";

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
        removeFieldsWithoutEffect(spec);
        allowWrites(spec, notes);
        if (!name.equals(backup.cluster())) {
            separateFromSource(spec, backup.cluster(), name, notes);
        }
        if (spec.has("externalAccess") && !spec.has("tls")) {
            notes.add(
                    "spec.externalAccess starts only with spec.tls; add tls: {enabled: true}, or tls: {enabled: false}"
                            + " to keep connections unencrypted");
        }
        ObjectNode object = spec.objectNode().put("apiVersion", apiVersion).put("kind", "RedisCluster");
        object.putObject("metadata").put("name", name).put("namespace", backup.namespace());
        object.set("spec", spec);
        return new RestoreManifest(object, List.copyOf(notes));
    }

    /** The API server tolerates these fields only in existing objects. */
    private static void removeFieldsWithoutEffect(ObjectNode spec) {
        if (spec.path("mode").asText().equals("Standalone")) {
            spec.remove("sentinel");
        }
        if (spec.get("persistence") instanceof ObjectNode persistence
                && persistence.path("mode").asText("None").equals("None")) {
            persistence.remove(List.of("size", "storageClassName"));
        }
    }

    /** The API server rejects a new object that can have fewer replicas than its writes need. */
    private static void allowWrites(ObjectNode spec, List<String> notes) {
        long needed = spec.path("config").path(MIN_REPLICAS).asLong();
        JsonNode scaling = spec.path("autoscaling");
        boolean scales = scaling.has("maxReplicas") && !scaling.path("dryRun").asBoolean();
        JsonNode most = scales ? scaling.path("maxReplicas") : spec.path("replicas");
        if (needed > most.asInt()) {
            spec.withObjectProperty("config").remove(MIN_REPLICAS);
            notes.add(MIN_REPLICAS + " is omitted from spec.config, because it exceeds the number of replicas");
        } else if (scales && needed > scaling.path("minReplicas").asInt(1)) {
            spec.withObjectProperty("autoscaling").put("minReplicas", needed);
            notes.add("spec.autoscaling.minReplicas is raised to " + needed + ", as " + MIN_REPLICAS + " requires");
        }
    }

    /** Keeps the clients of the source from reaching the copy. */
    private static void separateFromSource(ObjectNode spec, String source, String name, List<String> notes) {
        if (spec.remove("externalAccess") != null) {
            notes.add("spec.externalAccess is omitted, because its addresses and ports belong to " + source);
        }
        boolean hadDnsNames = false;
        for (JsonNode found : spec.findValues("annotations")) {
            if (found instanceof ObjectNode annotations) {
                hadDnsNames |= annotations.properties().removeIf(entry -> isDnsName(entry.getKey()));
            }
        }
        if (hadDnsNames) {
            notes.add("the host names for ExternalDNS are omitted, because they belong to " + source);
        }
        if (spec.path("tls").has("secretRef")) {
            notes.add("the certificate of spec.tls.secretRef must be valid for the Services of " + name);
        }
        if (spec.path("services").findValue("annotations") != null) {
            notes.add("check the annotations in spec.services for DNS names that belong to " + source);
        }
        JsonNode podLabels = spec.at("/podTemplate/metadata/labels");
        if (!podLabels.isEmpty() || !spec.at("/commonMetadata/labels").isEmpty()) {
            notes.add(name + " has the custom pod labels of " + source + "; change those that your Services select");
        }
    }

    private static boolean isDnsName(String annotation) {
        return annotation.startsWith("external-dns.") && annotation.endsWith("hostname");
    }
}
