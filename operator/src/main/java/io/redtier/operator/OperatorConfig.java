package io.redtier.operator;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Every setting of the operator itself, under {@code redtier.*} (environment: {@code REDTIER_*}). Immutable. */
@ConfigMapping(prefix = "redtier")
public interface OperatorConfig {

    RedisClusterSettings rediscluster();

    RolloutSettings rollouts();

    RedisSettings redis();

    EventSettings events();

    LeaseSettings lease();

    MonitoringSettings monitoring();

    /** The namespaces that the operator looks after, separated by commas; without a value all. */
    Optional<List<String>> watchNamespaces();

    /** The addresses that users may make the operator connect to, as {@code AddressRule.parse} reads them. */
    Optional<String> egress();

    /** The DNS domain of the Kubernetes cluster; detected if it is not set. */
    Optional<String> clusterDomain();

    /** How RedisClusters are watched. */
    interface RedisClusterSettings {

        /**
         * How long a healthy RedisCluster is left alone when neither Kubernetes nor Sentinel reports a change. With the time
         * for a silent node it is how old the status may be: nobody reports a failover of Redis Cluster, for instance.
         */
        @WithDefault("3s")
        Duration resync();

        /**
         * How long it takes until every pod has a changed ConfigMap or Secret in its files. Whoever is to speak TLS from then
         * on, or is to trust another authority, is told so long before.
         */
        @WithDefault("2m")
        Duration fileRefresh();

        /** How often users, and the Secrets of given passwords, are looked at, which nothing but a person changes. */
        @WithDefault("30s")
        Duration usersResync();

        /** The longest that a script or function may keep a node from answering anybody else, before it is ended. */
        @WithDefault("30s")
        Duration scriptLimit();

        /** How soon a RedisCluster is looked at again while it forms, heals or waits for something. */
        @WithDefault("1s")
        Duration retry();

        /**
         * The longest that the first pod of a changed template may take to become ready; loading data does not count.
         */
        @WithDefault("10m")
        Duration progressDeadline();

        /** How long missing pods may take to start before the status offers an approval that gives up their data. */
        @WithDefault("1m")
        Duration startGrace();

        /** The repository that `spec.version` is a tag of when `spec.image` is not given. */
        @WithDefault("redis")
        String imageRepository();

        /** The repository that `spec.version` is a tag of when `spec.server` is Valkey. */
        @WithDefault("valkey/valkey")
        String valkeyImageRepository();

        /**
         * Secrets by which nodes pull the images of Redis, separated by commas; each namespace with RedisClusters has
         * to have them.
         */
        Optional<List<String>> imagePullSecrets();

        /**
         * The exporter of RedisClusters that name none. Versions before 1.87 ignore the TLS server name. Versions 1.87
         * and 1.88 cause error replies on every server that lacks COMMANDLOG.
         */
        @WithDefault("docker.io/oliver006/redis_exporter:v1.89.0")
        String exporterImage();

        /** CIDRs of the Kubernetes nodes, if the operator runs on the host network. NetworkPolicies allow them. */
        Optional<List<String>> operatorNetworks();

        /**
         * The ClusterIssuers of cert-manager that RedisClusters may use, separated by commas. An external issuer is
         * written as Kind.group/name. The entry * allows all issuers, and a list without entries allows none.
         */
        @WithDefault("*")
        Optional<List<String>> allowedClusterIssuers();
    }

    /** The rolling updates that the operator itself causes, for example after its upgrade. */
    interface RolloutSettings {

        /** How many RedisClusters roll at a time. */
        @WithDefault("3")
        int maxConcurrent();

        /** A change of this value continues after a failed rolling update. */
        Optional<String> continueAfter();
    }

    /** How the operator talks to Redis nodes and sentinels. */
    interface RedisSettings {

        /** The longest that opening a connection to one node may take. */
        @WithDefault("1s")
        Duration connectTimeout();

        /** The longest that one answer of one node may take. */
        @WithDefault("2s")
        Duration readTimeout();
    }

    /** How Events are written. */
    interface EventSettings {

        /** An Event that repeats reason and message about the same object is written once in this time. */
        @WithDefault("5m")
        Duration repeatAfter();
    }

    /** How Prometheus Operator is told of metrics. */
    interface MonitoringSettings {

        /** Labels of all PodMonitors, by which Prometheus selects them, as {@code release=prometheus}; by commas. */
        Optional<List<String>> labels();

        /** The same by name. */
        default Map<String, String> labelMap() {
            return labels().orElse(List.of()).stream()
                    .map(label -> label.split("=", 2))
                    .collect(Collectors.toMap(label -> label[0], label -> label.length > 1 ? label[1] : ""));
        }
    }

    /** The Lease {@code redtier-operator}, by which only one of several operators acts. */
    interface LeaseSettings {

        /**
         * Where the Lease is. Without it this has to be the only operator: it acts at once, and goes on whatever
         * happens.
         */
        Optional<String> namespace();

        /** What this operator is called in the Lease: the name of its pod. */
        Optional<String> holder();

        /**
         * How long nobody else acts after the one that did is gone without a word; at least 5 s. Who acts changes
         * nothing any more when it could not renew the Lease for two thirds of that.
         */
        @WithDefault("15s")
        Duration duration();
    }
}
