package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.rediscluster.RedisPorts;
import java.util.Map;
import java.util.TreeMap;

/**
 * The directives by which a node speaks TLS on its one port, or speaks without again. Running nodes take them, and keep
 * the connections that are open. Pure.
 */
public final class TlsDirectives {

    /** Where pods find their certificate. */
    public static final String DIRECTORY = "/etc/redtier/tls";

    /** The port for TLS; 0 for none. */
    public static final String PORT = "tls-port";

    private static final String PLAIN_PORT = "port";
    /** Whether clients are asked for certificates: no, optional or yes. */
    public static final String CLIENTS = "tls-auth-clients";

    /** Makes Valkey 8.0 tell clients the port that it has now. */
    private static final String ANNOUNCED_PORT = "cluster-announce-tls-port";

    private TlsDirectives() {}

    /** Whether nodes with these directives speak TLS. */
    public static boolean areOn(Map<String, String> directives) {
        return !directives.getOrDefault(PORT, "0").equals("0");
    }

    /**
     * For nodes that are to speak TLS.
     *
     * @param sharded whether the nodes form a Redis Cluster
     * @param clients whether they ask for certificates of clients: no, optional or yes
     */
    public static Map<String, String> on(boolean sharded, String clients, TlsPolicy policy) {
        Map<String, String> directives = common(RedisPorts.REDIS, sharded);
        directives.putAll(policy.directives());
        directives.put(CLIENTS, clients);
        directives.put(PLAIN_PORT, "0");
        directives.put("tls-cert-file", DIRECTORY + "/tls.crt");
        directives.put("tls-key-file", DIRECTORY + "/tls.key");
        directives.put("tls-ca-cert-file", DIRECTORY + "/ca.crt");
        return directives;
    }

    /** For nodes that spoke TLS before. */
    public static Map<String, String> off(boolean sharded) {
        Map<String, String> directives = common(0, sharded);
        directives.put(PLAIN_PORT, String.valueOf(RedisPorts.REDIS));
        directives.put("tls-cert-file", "");
        directives.put("tls-key-file", "");
        directives.put("tls-ca-cert-file", "");
        return directives;
    }

    private static Map<String, String> common(int port, boolean sharded) {
        String tls = port == 0 ? "no" : "yes";
        Map<String, String> directives = new TreeMap<>();
        directives.put(PORT, String.valueOf(port));
        directives.put(CLIENTS, "no");
        directives.put("tls-replication", tls);
        if (sharded) {
            directives.put("tls-cluster", tls);
            directives.put(ANNOUNCED_PORT, String.valueOf(port));
        }
        return directives;
    }

    /** The lines of {@code sentinel.conf}. */
    public static String ofSentinels() {
        return """
                port 0
                tls-port PORT
                tls-cert-file DIRECTORY/tls.crt
                tls-key-file DIRECTORY/tls.key
                tls-ca-cert-file DIRECTORY/ca.crt
                tls-auth-clients no
                tls-replication yes
                """.replace("PORT", String.valueOf(RedisPorts.SENTINEL)).replace("DIRECTORY", DIRECTORY);
    }
}
