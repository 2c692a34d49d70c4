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
    private static final String CLUSTER_FIELDS_LIST =
            "['cluster-enabled', 'cluster-node-timeout', 'cluster-require-full-coverage']";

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

    /** Ends the list of a message. The API server cannot estimate the cost of {@code join}, so messages use {@code format}. */
    private static final String PRESENT = ".filter(d, d in self)])";

    static final String NAME_MESSAGE = "'the names %s are invalid; use lower-case names as in redis.conf, for example"
            + " tcp-keepalive'.format([self.filter(k, !k.matches('" + NAME + "'))])";
    static final String MEMORY = "!" + MEMORY_LIST + NONE;
    static final String MEMORY_MESSAGE =
            "'remove %s from config; use spec.memory.maxMemory (100Mi, not 100mb) and spec.memory.policy instead'.format(["
                    + MEMORY_LIST + PRESENT;
    static final String PERSISTENCE = "!" + PERSISTENCE_LIST + NONE;
    static final String PERSISTENCE_MESSAGE = "'remove %s from config; to keep the data, set spec.persistence:"
            + " {mode: AppendOnly, size: 1Gi}'.format([" + PERSISTENCE_LIST + PRESENT;
    static final String AUTH = "!" + AUTH_LIST + NONE;
    static final String AUTH_MESSAGE = "'remove %s from config; use spec.auth instead, which generates a password by"
            + " default'.format([" + AUTH_LIST + PRESENT;
    static final String TLS = "!" + TLS_LIST + NONE;
    static final String TLS_MESSAGE = "tls-protocols, tls-ciphers and tls-ciphersuites are set by spec.tls.minVersion"
            + " and spec.tls.cipherSuites; use these fields, and remove the directive from config";
    static final String HOSTNAMES = "!" + HOSTNAME_LIST + NONE;
    static final String HOSTNAMES_MESSAGE =
            "'remove %s from config; use spec.cluster.announceHostnames instead'.format([" + HOSTNAME_LIST + PRESENT;
    private static final String IN_FAMILY = "d.matches('" + FAMILIES + "') && !(d in " + TLS_LIST + ") && !(d in "
            + TLS_TUNING_LIST + ") && !(d in " + CLUSTER_TUNING_LIST + ") && !(d in " + CLUSTER_FIELDS_LIST
            + ") && !(d in " + HOSTNAME_LIST + ")";
    static final String OWNED = "!" + OWNED_LIST + NONE + " && !self.exists(d, " + IN_FAMILY + ")";
    static final String OWNED_MESSAGE = "(self.exists(d, d.matches('^cluster-announce-(ip|.*port)$')) ?"
            + " 'remove %s from config, and use spec.externalAccess for clients outside Kubernetes' :"
            + " 'remove %s from config; the operator manages such directives').format(["
            + OWNED_LIST + ".filter(d, d in self) + self.filter(d, " + IN_FAMILY + ")])";
    static final String DANGEROUS = "!" + DANGEROUS_LIST + NONE;
    static final String DANGEROUS_MESSAGE = "'remove %s from config; such directives could run code or bypass"
            + " security controls'.format([" + DANGEROUS_LIST + PRESENT;

    /** The operator translates the names that start with {@code min-slaves}, and {@link #OWNED} has the other exceptions. */
    private static final String IS_DEPRECATED =
            "d.contains('slave') && !d.matches('^(min-slaves-(to-write|max-lag)$|slaveof$|slave-announce|cluster-)')";

    static final String DEPRECATED = "!self.exists(d, " + IS_DEPRECATED + ")";
    static final String DEPRECATED_MESSAGE = "'the names %s are deprecated; replace slave with replica, but remove"
            + " slave-priority and slave-read-only'.format([self.filter(d, " + IS_DEPRECATED + ")])";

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
