package io.redtier.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a pod is to store or to give back, from the environment variable {@code REDTIER_BACKUP}, which the operator writes as
 * JSON. Immutable.
 *
 * @param path the folder of the backup
 * @param cluster namespace and name of the RedisCluster, as namespace/name
 * @param mode of the RedisCluster
 * @param sources the nodes that snapshots are taken from, one for each shard; none where a backup is read
 * @param expired folders of earlier backups, to be deleted when this one is good
 * @param host the name in the certificates of the nodes; null where they speak without TLS
 * @param rdbBytes size of the largest plain RDB file that the pod can load for a test; 0 if it has no Redis container
 */
record BackupConfig(
        Destination destination,
        String path,
        String cluster,
        String mode,
        List<Source> sources,
        List<String> expired,
        String host,
        long rdbBytes) {

    static final String VARIABLE = "REDTIER_BACKUP";

    /** Replaces {@link #VARIABLE} if the configuration has a setting that versions before 1.0.0 must not ignore. */
    private static final String VARIABLE_V2 = VARIABLE + "_V2";

    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    BackupConfig {
        path = path == null ? null : normalized(path);
        sources = sources == null ? List.of() : List.copyOf(sources);
        expired = expired == null ? List.of() : List.copyOf(expired);
    }

    /**
     * Where backups are kept: a folder, or a bucket.
     *
     * @param folder null for a bucket
     * @param authority file with the authority of the storage's certificate; null for those of Java
     * @param kmsKeyId the key with which the storage encrypts new files; null for the bucket's default
     */
    record Destination(
            String folder,
            String bucket,
            String prefix,
            String endpoint,
            String region,
            boolean pathStyle,
            String authority,
            String kmsKeyId) {}

    record Source(String pod, String host, int port) {}

    /** Removes a leading {@code ./} and trailing slashes, which a bucket would take for part of a key. The root is {@code .}. */
    static String normalized(String path) {
        return path.replaceFirst("/+$", "").replaceFirst("^\\./+", "");
    }

    Optional<String> certified() {
        return Optional.ofNullable(host);
    }

    /** @throws IllegalArgumentException with what is wrong */
    static BackupConfig from(Map<String, String> environment) {
        try {
            return MAPPER.readValue(
                    environment.getOrDefault(VARIABLE_V2, environment.getOrDefault(VARIABLE, "")), BackupConfig.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    VARIABLE + " is set by the operator and cannot be parsed: " + e.getOriginalMessage(), e);
        }
    }
}
