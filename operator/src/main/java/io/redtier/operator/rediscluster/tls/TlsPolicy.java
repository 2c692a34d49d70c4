package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.CipherSuite;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.crds.rediscluster.TlsVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The protocol versions and cipher suites that the servers of a RedisCluster accept. Immutable.
 *
 * @param onlyTls13 whether TLS 1.2 is rejected
 * @param suites the accepted cipher suites, in order of preference; empty for the defaults of the server
 */
public record TlsPolicy(boolean onlyTls13, List<CipherSuite> suites) {

    private static final String VARIABLE = "REDTIER_TLS_DIRECTIVES";
    private static final String PROTOCOLS = "tls-protocols";
    private static final String TLS_12_SUITES = "tls-ciphers";
    private static final String TLS_13_SUITES = "tls-ciphersuites";
    private static final String TLS_13 = "TLSv1.3";

    public TlsPolicy {
        suites = suites.stream().distinct().toList();
    }

    public static TlsPolicy of(TlsSpec spec) {
        List<CipherSuite> suites = Objects.requireNonNullElse(spec.getCipherSuites(), List.of());
        boolean noTls12Suite = !suites.isEmpty() && suites.stream().allMatch(TlsPolicy::isTls13);
        return new TlsPolicy(spec.getMinVersion() == TlsVersion.TLS_1_3 || noTls12Suite, suites);
    }

    /** Returns the policy of a server with these directives. */
    public static TlsPolicy read(Map<String, String> directives) {
        return new TlsPolicy(
                TLS_13.equals(directives.get(PROTOCOLS)),
                Stream.of(TLS_13_SUITES, TLS_12_SUITES)
                        .flatMap(name ->
                                Stream.of(directives.getOrDefault(name, "").split(":")))
                        .flatMap(name -> Stream.of(CipherSuite.values())
                                .filter(suite -> openSslName(suite).equals(name)))
                        .toList());
    }

    /** Returns the policy with which a sentinel pod was started. */
    private static TlsPolicy read(Pod sentinel) {
        return read(sentinel.getSpec().getContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> VARIABLE.equals(variable.getName()) && variable.getValue() != null)
                .flatMap(variable -> variable.getValue().lines())
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (first, last) -> last)));
    }

    /**
     * Returns this policy with one cipher suite of each sentinel that could not connect otherwise. A sentinel keeps its
     * cipher suites until it restarts, and also uses them as a client of the Redis nodes and the other sentinels.
     */
    public TlsPolicy reachableBy(Collection<Pod> sentinels) {
        if (suites.isEmpty()) {
            return this;
        }
        List<CipherSuite> all = new ArrayList<>(suites);
        sentinels.stream()
                .map(pod -> read(pod).suites.stream().filter(TlsPolicy::isTls13).toList())
                .filter(offered -> !offered.isEmpty() && Collections.disjoint(offered, suites))
                .map(offered -> offered.get(0))
                .sorted()
                .forEach(all::add);
        return new TlsPolicy(onlyTls13, all);
    }

    /** Returns the directives of the policy; empty if it restricts nothing. */
    public SortedMap<String, String> directives() {
        SortedMap<String, String> directives = new TreeMap<>();
        if (onlyTls13) {
            directives.put(PROTOCOLS, TLS_13);
        }
        suites.forEach(suite -> directives.merge(
                isTls13(suite) ? TLS_13_SUITES : TLS_12_SUITES, openSslName(suite), (list, name) -> list + ":" + name));
        return directives;
    }

    /** Returns the environment from which start-sentinel.sh takes the directives; empty if the policy restricts nothing. */
    public List<EnvVar> sentinelEnvironment() {
        String lines = directives().entrySet().stream()
                .map(directive -> directive.getKey() + " " + directive.getValue() + "\n")
                .collect(Collectors.joining());
        return lines.isEmpty() ? List.of() : List.of(new EnvVar(VARIABLE, lines, null));
    }

    /** Returns the entries for the configuration of the gateway; empty if the policy restricts nothing. */
    public Map<String, Object> gatewaySettings() {
        Map<String, Object> settings = new TreeMap<>();
        if (onlyTls13) {
            settings.put("protocols", List.of(TLS_13));
        }
        if (!suites.isEmpty()) {
            settings.put("cipherSuites", suites);
        }
        return settings;
    }

    /**
     * Returns the environment that applies the policy of the spec to the ports of the relay and of backup and restore pods;
     * empty if the policy restricts nothing. The JVM enforces it, so it works with every version of their image.
     */
    public static List<EnvVar> jvmEnvironment(RedisCluster cluster) {
        TlsPolicy policy = of(Objects.requireNonNullElseGet(cluster.getSpec().getTls(), TlsSpec::new));
        List<String> options = new ArrayList<>();
        if (policy.onlyTls13) {
            options.add("-Djdk.tls.server.protocols=" + TLS_13);
        }
        if (!policy.suites.isEmpty()) {
            options.add("-Djdk.tls.server.cipherSuites="
                    + policy.suites.stream().map(CipherSuite::name).collect(Collectors.joining(",")));
        }
        return options.isEmpty()
                ? List.of()
                : List.of(new EnvVar("JAVA_TOOL_OPTIONS", String.join(" ", options), null));
    }

    private static boolean isTls13(CipherSuite suite) {
        return !suite.name().startsWith("TLS_ECDHE_");
    }

    private static String openSslName(CipherSuite suite) {
        return switch (suite) {
            case TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256 -> suite.name();
            case TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 -> "ECDHE-ECDSA-AES128-GCM-SHA256";
            case TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 -> "ECDHE-ECDSA-AES256-GCM-SHA384";
            case TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256 -> "ECDHE-ECDSA-CHACHA20-POLY1305";
            case TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 -> "ECDHE-RSA-AES128-GCM-SHA256";
            case TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 -> "ECDHE-RSA-AES256-GCM-SHA384";
            case TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256 -> "ECDHE-RSA-CHACHA20-POLY1305";
        };
    }
}
