package io.redtier.operator.externalredis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a server says of itself by INFO. Immutable. */
record ServerInfo(Map<String, String> fields) {

    private static final String NO_EVICTION = "noeviction";

    static ServerInfo parse(String reply) {
        return new ServerInfo(reply.lines()
                .filter(line -> !line.startsWith("#") && line.contains(":"))
                .collect(Collectors.toUnmodifiableMap(
                        line -> line.substring(0, line.indexOf(':')),
                        line -> line.substring(line.indexOf(':') + 1).strip(),
                        (first, second) -> second)));
    }

    /** {@code Redis 7.2.4}. Valkey reports a version of Redis, too, the one that its clients are to take it for. */
    String server() {
        String valkey = text("valkey_version");
        return valkey.isEmpty() ? "Redis " + text("redis_version") : "Valkey " + valkey;
    }

    /** Whether it has what the library needs: Redis 7.0, which every Valkey has. */
    boolean isSupported() {
        String major = text("redis_version").split("\\.", 2)[0];
        return !text("valkey_version").isEmpty() || major.matches("\\d{1,4}") && Integer.parseInt(major) >= 7;
    }

    boolean isSentinel() {
        return mode().equals("sentinel");
    }

    /** Valkey has renamed the field. */
    private String mode() {
        return fields.getOrDefault("redis_mode", text("server_mode"));
    }

    boolean isClusterNode() {
        return mode().equals("cluster") || text("cluster_enabled").equals("1");
    }

    boolean isReplica() {
        return text("role").equals("slave");
    }

    /** The primary that a replica copies, as {@code host:port}. */
    String primary() {
        return text("master_host") + ":" + text("master_port");
    }

    /** The replicas that a primary knows, as {@code host:port}. */
    List<String> replicas() {
        List<String> replicas = new ArrayList<>();
        for (int i = 0; fields.containsKey("slave" + i); i++) {
            Map<String, String> replica = List.of(text("slave" + i).split(",")).stream()
                    .filter(part -> part.contains("="))
                    .collect(Collectors.toMap(
                            part -> part.substring(0, part.indexOf('=')),
                            part -> part.substring(part.indexOf('=') + 1)));
            if (!"0".equals(replica.get("port"))) { // A relay's link announces no port, and serves no clients.
                replicas.add(replica.get("ip") + ":" + replica.get("port"));
            }
        }
        return replicas;
    }

    /** Empty if the server does not report it. */
    Optional<String> evictionPolicy() {
        return Optional.of(text("maxmemory_policy")).filter(policy -> !policy.isEmpty());
    }

    boolean evicts() {
        return evictionPolicy().filter(policy -> !policy.equals(NO_EVICTION)).isPresent();
    }

    /** Empty if the server does not report it. */
    Optional<Boolean> appendOnly() {
        return Optional.ofNullable(fields.get("aof_enabled")).map("1"::equals);
    }

    private String text(String field) {
        return fields.getOrDefault(field, "");
    }
}
