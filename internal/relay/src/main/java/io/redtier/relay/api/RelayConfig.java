package io.redtier.relay.api;

import io.redtier.runtime.protocol.Sha256;
import java.util.List;
import java.util.Set;

/**
 * Settings of the relay, which the operator writes to a Secret as JSON. Immutable.
 *
 * @param shards   one for each shard of the source
 * @param approved the values of the annotation {@code redtier.io/approve}
 */
public record RelayConfig(Source source, Target target, List<Shard> shards, List<String> approved) {

    /** The environment variable with the path of the JSON file. */
    public static final String VARIABLE = "REDTIER_RELAY";

    public RelayConfig {
        require(source != null && target != null, "source and target are required");
        require(shards != null && !shards.isEmpty(), "shards must not be empty");
        shards = List.copyOf(shards);
        approved = approved == null ? List.of() : List.copyOf(approved);
        for (Shard shard : shards) {
            require(shard.slots() != null || !source.mode().equals("Cluster"), "Cluster mode requires slots");
        }
    }

    /**
     * The Redis that is copied.
     *
     * @param mode          Standalone, Sentinel or Cluster
     * @param endpoints     {@code host:port} of the primary, of the sentinels, or of some nodes of the Redis Cluster
     * @param login         null without authentication
     * @param primaryName   the name under which the sentinels monitor the primary; null in other modes
     * @param sentinelLogin null without authentication
     * @param tls           null without TLS
     */
    public record Source(
            String mode, List<String> endpoints, Login login, String primaryName, Login sentinelLogin, Tls tls) {
        public Source {
            require(
                    mode != null && Set.of("Standalone", "Sentinel", "Cluster").contains(mode),
                    "source.mode must be Standalone, Sentinel or Cluster");
            require(endpoints != null && !endpoints.isEmpty(), "source.endpoints must not be empty");
            endpoints = List.copyOf(endpoints);
            endpoints.forEach(one -> require(one.matches(".+:\\d{1,5}"), "source.endpoints must be host:port"));
            require(primaryName != null || !mode.equals("Sentinel"), "Sentinel mode requires source.primaryName");
        }
    }

    /**
     * Credentials.
     *
     * @param user null for the default user
     */
    public record Login(String user, String password) {
        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    /**
     * TLS for connections to the source.
     *
     * @param caPem   null to trust public CAs; otherwise every certificate must be valid for the first endpoint's host
     * @param certPem the client certificate, or null
     * @param keyPem  the client certificate's key, or null
     */
    public record Tls(String caPem, String certPem, String keyPem) {
        @Override
        public String toString() {
            return "Tls";
        }
    }

    /**
     * The RedisCluster that follows the source.
     *
     * @param operatorKey          the password of {@link RelayClient}
     * @param nodeKeyHashes        the {@link #hash} of each password that Redis nodes can replicate with
     * @param certificateDirectory contains {@code tls.crt}, {@code tls.key} and {@code ca.crt}; null without TLS
     * @param maxRdbVersion        the newest Redis RDB version that the nodes load; 0 disables the check of versions
     * @param maxValkeyRdbVersion  the newest Valkey RDB version that the nodes load; 0 for none
     * @param maxDataBytes         how much data a shard can hold; 0 disables the check
     */
    public record Target(
            String operatorKey,
            List<String> nodeKeyHashes,
            String certificateDirectory,
            int maxRdbVersion,
            int maxValkeyRdbVersion,
            long maxDataBytes) {
        public Target {
            require(operatorKey != null && !operatorKey.isEmpty(), "target.operatorKey is required");
            nodeKeyHashes = nodeKeyHashes == null ? List.of() : List.copyOf(nodeKeyHashes);
        }

        @Override
        public String toString() {
            return "Target";
        }
    }

    /**
     * One shard of the source.
     *
     * @param port  where the relay serves the shard
     * @param slots such as {@code 0-5460,6000}; null outside Cluster mode
     * @param memo  the last {@link RelayStatus.ShardStatus#memo} that was not null, or null
     */
    public record Shard(int port, String slots, String memo) {
        public Shard {
            require(port > 0 && port < 65536, "shards[].port must be between 1 and 65535");
        }
    }

    /**
     * Parses a configuration.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static RelayConfig fromJson(String json) {
        return Json.read(json, RelayConfig.class);
    }

    /** Returns the content of the file. */
    public String toJson() {
        return Json.write(this);
    }

    /** Returns what {@link RelayStatus#config} is while this configuration is in effect. */
    public String digest() {
        return hash(toJson()).substring(0, 16);
    }

    /** Returns the SHA-256 of a text, in hexadecimal digits. */
    public static String hash(String text) {
        return Sha256.hex(text);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
