package io.redtier.crds.rediscluster;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The directives that {@code spec.config} may not hold, by who sets them: the one list for the rules of the schema and for the
 * operator. Whether a server knows a
 * directive at all, it says itself.
 */
public final class ConfigRules {

    /** Names as Redis spells them: those of processor lists have underscores. */
    public static final String NAME = "^[a-z][a-z0-9_-]*$";

    private static final String MEMORY_LIST = "['maxmemory', 'maxmemory-policy']";
    private static final String PERSISTENCE_LIST =
            "['appendonly', 'appendfilename', 'appenddirname', 'save', 'dir', 'dbfilename', 'rdb-del-sync-files']";
    private static final String AUTH_LIST = "['requirepass', 'masterauth', 'masteruser', 'user', 'aclfile']";
    private static final String OWNED_LIST =
            "['bind', 'bind-source-addr', 'port', 'unixsocket', 'unixsocketperm', 'protected-mode', 'daemonize',"
                    + " 'supervised', 'pidfile', 'logfile', 'syslog-enabled', 'replicaof', 'slaveof', 'replica-priority',"
                    + " 'replica-read-only', 'sentinel', 'set-proc-title', 'proc-title-template']";
    private static final String DANGEROUS_LIST =
            "['include', 'loadmodule', 'rename-command', 'enable-protected-configs', 'enable-debug-command',"
                    + " 'enable-module-command']";

    private static final String TLS_LIST = "['tls-protocols', 'tls-ciphers', 'tls-ciphersuites']";
    private static final String TLS_TUNING_LIST =
            "['tls-prefer-server-ciphers', 'tls-session-caching', 'tls-session-cache-size', 'tls-session-cache-timeout']";

    private static final String CLUSTER_TUNING_LIST =
            "['cluster-allow-reads-when-down', 'cluster-allow-pubsubshard-when-down', 'cluster-slot-stats-enabled',"
                    + " 'cluster-compatibility-sample-ratio', 'cluster-slot-migration-log-max-len']";
    private static final String HOSTNAME_LIST = "['cluster-announce-hostname', 'cluster-preferred-endpoint-type']";
    private static final String ADDRESS_LIST =
            "['cluster-announce-ip', 'cluster-announce-port', 'cluster-announce-tls-port', 'cluster-announce-bus-port']";

    /** The directives of Cluster mode that {@code spec.config} may hold, because they change no address, port or election. */
    public static final List<String> CLUSTER_TUNING = names(CLUSTER_TUNING_LIST);

    /** The directives of {@link #FAMILIES} that {@code spec.config} may hold, because the operator never sets them. */
    public static final List<String> TLS_TUNING = names(TLS_TUNING_LIST);

    public static final List<String> OF_MEMORY = names(MEMORY_LIST);
    public static final List<String> OF_PERSISTENCE = names(PERSISTENCE_LIST);
    public static final List<String> OF_AUTH = names(AUTH_LIST);
    public static final List<String> OF_OPERATOR = names(OWNED_LIST);
    public static final List<String> DANGEROUS_ONES = names(DANGEROUS_LIST);

    /** Beginnings of the names of directives that are the operator's. */
    public static final String FAMILIES = "^(tls-|cluster-|replica-announce|slave-announce)";

    private static final String NONE = ".exists(d, d in self)";
    private static final String FIRST = ".filter(d, d in self)[0] + ";

    static final String MEMORY = "!" + MEMORY_LIST + NONE;
    static final String MEMORY_MESSAGE = MEMORY_LIST + FIRST + "' is set by spec.memory; remove it from config'";
    static final String PERSISTENCE = "!" + PERSISTENCE_LIST + NONE;
    static final String PERSISTENCE_MESSAGE =
            PERSISTENCE_LIST + FIRST + "' is set by spec.persistence; remove it from config'";
    static final String AUTH = "!" + AUTH_LIST + NONE;
    static final String AUTH_MESSAGE = AUTH_LIST + FIRST + "' is set by spec.auth; remove it from config'";
    static final String TLS = "!" + TLS_LIST + NONE;
    static final String TLS_MESSAGE = "tls-protocols, tls-ciphers and tls-ciphersuites are set by spec.tls.minVersion"
            + " and spec.tls.cipherSuites; use these fields, and remove the directive from config";
    private static final String IN_FAMILY = "d.matches('" + FAMILIES + "') && !(d in " + TLS_LIST + ") && !(d in "
            + TLS_TUNING_LIST + ") && !(d in " + CLUSTER_TUNING_LIST + ")";
    static final String OWNED = "!" + OWNED_LIST + NONE + " && !self.exists(d, " + IN_FAMILY + ")";
    static final String OWNED_MESSAGE =
            "'cluster-enabled' in self ? 'cluster-enabled is set by spec.mode; remove it from config' :"
                    + " 'cluster-node-timeout' in self ? 'use spec.cluster.nodeTimeout instead of cluster-node-timeout' :"
                    + " 'cluster-require-full-coverage' in self ?"
                    + " 'use spec.cluster.requireFullCoverage instead of cluster-require-full-coverage' : "
                    + HOSTNAME_LIST + NONE + " ? " + HOSTNAME_LIST + FIRST
                    + "' is set by spec.cluster.announceHostnames; remove it from config' : "
                    + ADDRESS_LIST + NONE + " ? " + ADDRESS_LIST + FIRST
                    + "' is managed by the operator; remove it from config, and use spec.externalAccess for clients outside Kubernetes' : ("
                    + OWNED_LIST + ".filter(d, d in self) + self.filter(d, " + IN_FAMILY
                    + "))[0] + ' is managed by the operator; remove it from config'";
    static final String DANGEROUS = "!" + DANGEROUS_LIST + NONE;
    static final String DANGEROUS_MESSAGE = DANGEROUS_LIST + FIRST
            + "' is not allowed, because it could run code or bypass security controls; remove it from config'";
    /** Names of Valkey for directives of spec.auth, which were taken at first: who has them already may keep them. */
    static final String PRIMARY_AUTH =
            "(!has(self.primaryauth) || (oldSelf.hasValue() && has(oldSelf.value().primaryauth)))"
                    + " && (!has(self.primaryuser) || (oldSelf.hasValue() && has(oldSelf.value().primaryuser)))";

    /** Told of {@code config}. */
    public static final String PRIMARY_AUTH_MESSAGE =
            "primaryauth and primaryuser are set by spec.auth; remove them from config";

    private static final String FEWEST_REPLICAS = "(has(self.autoscaling) && has(self.autoscaling.maxReplicas)"
            + " && !(has(self.autoscaling.dryRun) && self.autoscaling.dryRun)"
            + " ? (has(self.autoscaling.minReplicas) ? self.autoscaling.minReplicas : 1)"
            + " : self.replicas)";
    private static final String FEWEST_REPLICAS_BEFORE =
            "(has(oldSelf.value().autoscaling) && has(oldSelf.value().autoscaling.maxReplicas)"
                    + " && !(has(oldSelf.value().autoscaling.dryRun) && oldSelf.value().autoscaling.dryRun)"
                    + " ? (has(oldSelf.value().autoscaling.minReplicas) ? oldSelf.value().autoscaling.minReplicas : 1)"
                    + " : oldSelf.value().replicas)";

    /** A rule of the spec. A stored value may stay, unless the number of replicas falls. */
    static final String REPLICAS_TO_WRITE = "!has(self.config) || !('min-replicas-to-write' in self.config)"
            + " || !self.config['min-replicas-to-write'].matches('^[0-9]{1,10}$')"
            + " || int(self.config['min-replicas-to-write']) <= " + FEWEST_REPLICAS
            + " || (oldSelf.hasValue() && has(oldSelf.value().config) && 'min-replicas-to-write' in oldSelf.value().config"
            + " && oldSelf.value().config['min-replicas-to-write'] == self.config['min-replicas-to-write'] && "
            + FEWEST_REPLICAS + " >= " + FEWEST_REPLICAS_BEFORE + ")";

    /** The message for a {@code min-replicas-to-write} that the replicas cannot meet. */
    public static final String REPLICAS_TO_WRITE_MESSAGE =
            "min-replicas-to-write exceeds replicas or autoscaling.minReplicas,"
                    + " so Redis would reject all writes; lower it, or add replicas";

    private ConfigRules() {}

    private static List<String> names(String list) {
        return Pattern.compile("[a-z-]+")
                .matcher(list)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
