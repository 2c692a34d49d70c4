package io.redtier.operator.rediscluster.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** Redis' directives, as far as they are known without asking a node. A test compares it with a real Redis. Pure. */
final class Directives {

    /**
     * Those that a running Redis refuses to change and {@code spec.config} may hold. One that is missing here costs
     * nothing but a question: a node says so when it is told to change it.
     */
    static final Set<String> AT_START = Set.of(
            "always-show-logo",
            "aof_rewrite_cpulist",
            "bgsave_cpulist",
            "bio_cpulist",
            "databases",
            "disable-thp",
            "hash-seed",
            "io-threads",
            "io-threads-do-reads",
            "mptcp",
            "rdbchecksum",
            "rdma-completion-vector",
            "rdma-rx-size",
            "repl-mptcp",
            "server_cpulist",
            "socket-mark-id",
            "syslog-facility",
            "syslog-ident",
            "tcp-backlog",
            "unixsocketgroup");

    private static final String VALKEY = "valkey.";

    private static final Map<String, String> DEFAULTS = defaults();

    private Directives() {}

    /** Returns the default of a directive on Redis or Valkey; empty if it is not known. */
    static Optional<String> defaultOf(String name, boolean valkey) {
        return Optional.ofNullable(valkey ? DEFAULTS.get(VALKEY + name) : null)
                .or(() -> Optional.ofNullable(DEFAULTS.get(name)));
    }

    static boolean hasKnownDefault(String name) {
        return DEFAULTS.containsKey(name);
    }

    /** Returns the same string for all names of one directive. */
    static String identity(String name) {
        return switch (name) {
            case "lua-time-limit" -> "busy-reply-threshold";
            case "commandlog-execution-slower-than" -> "slowlog-log-slower-than";
            case "commandlog-slow-execution-max-len" -> "slowlog-max-len";
            default -> name.replace("ziplist", "listpack");
        };
    }

    private static Map<String, String> defaults() {
        Properties file = new Properties();
        try (InputStream in =
                Directives.class.getResourceAsStream("/redtier/rediscluster/directive-defaults.properties")) {
            file.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException("the operator's list of default directives cannot be read", e);
        }
        return file.stringPropertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(name -> name, file::getProperty));
    }
}
