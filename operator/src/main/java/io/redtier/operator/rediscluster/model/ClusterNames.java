package io.redtier.operator.rediscluster.model;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SentinelSpec;
import java.util.Optional;

/** The names of the objects of a RedisCluster, all in its namespace. Stateless. */
public final class ClusterNames {

    /** Key of the password in the Secret that the operator makes, and file name of it in every pod. */
    public static final String PASSWORD_KEY = "password";

    /**
     * Key of the users of data nodes in the Secret of {@link #usersSecret}, and name of that file in every data pod.
     */
    public static final String USERS_FILE = "users.conf";

    /** The same for sentinels. */
    public static final String SENTINEL_USERS_FILE = "sentinel-users.conf";

    /** The entry of the ConfigMap with {@code spec.sentinel.primaryName}, if that is set. */
    public static final String PRIMARY_NAME_FILE = "primary-name";

    /** What data pods call their volume; the names of claims begin with it. */
    public static final String DATA_VOLUME = "data";

    private ClusterNames() {}

    /** Returns the name under which the sentinels monitor the primary. */
    public static String monitored(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getSentinel())
                .map(SentinelSpec::getPrimaryName)
                .orElse(primary(cluster));
    }

    /** Service that takes writes, and StatefulSet of the data pods. */
    public static String primary(RedisCluster cluster) {
        return cluster.getMetadata().getName();
    }

    public static String readService(RedisCluster cluster) {
        return primary(cluster) + "-read";
    }

    public static String nodesService(RedisCluster cluster) {
        return primary(cluster) + "-nodes";
    }

    /** Service and StatefulSet of the sentinels. */
    public static String sentinel(RedisCluster cluster) {
        return primary(cluster) + "-sentinel";
    }

    public static String sentinelNodesService(RedisCluster cluster) {
        return sentinel(cluster) + "-nodes";
    }

    /** Returns the name of a temporary PodDisruptionBudget. The dot keeps it apart from those of other RedisClusters. */
    public static String temporaryBudget(RedisCluster cluster, String label) {
        return primary(cluster) + "." + label;
    }

    /** Service and Deployment that lead clients in from outside, and the Secret with what those clients need. */
    public static String external(RedisCluster cluster) {
        return primary(cluster) + "-external";
    }

    /** StatefulSet of the exporters, and their PodMonitor. */
    public static String exporter(RedisCluster cluster) {
        return primary(cluster) + "-exporter";
    }

    /** Deployment and Service that give a backup to the pods of a new RedisCluster. */
    public static String restore(RedisCluster cluster) {
        return primary(cluster) + "-restore";
    }

    /** Deployment, Service, Secret and NetworkPolicy of the relay, through which Redis nodes copy a source. */
    public static String relay(RedisCluster cluster) {
        return primary(cluster) + "-relay";
    }

    /** ConfigMap that records the start of the copy and the promotion. */
    public static String sourceRecord(RedisCluster cluster) {
        return primary(cluster) + "-source";
    }

    public static String configMap(RedisCluster cluster) {
        return primary(cluster) + "-config";
    }

    /** Secret with the generated password; exists only when the user names none. */
    public static String authSecret(RedisCluster cluster) {
        return primary(cluster) + "-auth";
    }

    /** Secret with the users that nodes are started with. */
    public static String usersSecret(RedisCluster cluster) {
        return primary(cluster) + "-users";
    }

    /** Secret with the user for apps. */
    public static String clientSecret(RedisCluster cluster) {
        return primary(cluster) + "-user-client";
    }

    /** Secret with the authority that signs the certificates; exists only when the operator makes them. */
    public static String authoritySecret(RedisCluster cluster) {
        return primary(cluster) + "-ca";
    }

    /** Secret with the certificate of the data pods. */
    public static String certificateSecret(RedisCluster cluster) {
        return primary(cluster) + "-tls";
    }

    /** Secret with the certificate of the sentinels, which read theirs at the start alone. */
    public static String sentinelCertificateSecret(RedisCluster cluster) {
        return sentinel(cluster) + "-tls";
    }

    public static String bindingSecret(RedisCluster cluster) {
        return primary(cluster) + "-binding";
    }

    public static String networkPolicy(RedisCluster cluster) {
        return primary(cluster) + "-access";
    }

    /** The claim of the data pod with this ordinal. */
    public static String claim(RedisCluster cluster, Object ordinal) {
        return DATA_VOLUME + "-" + primary(cluster) + "-" + ordinal;
    }

    /** The name of a Service as every pod of the Kubernetes cluster can resolve it. */
    public static String host(RedisCluster cluster, String service) {
        return service + "." + cluster.getMetadata().getNamespace() + ".svc";
    }
}
