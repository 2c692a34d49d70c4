package io.redtier.operator.migration.follow;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.ClientNetworkPolicy;
import io.redtier.operator.rediscluster.resources.NetworkIsolation;
import io.redtier.operator.status.ServerRefusal;
import io.redtier.relay.api.RelayClient;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayStatus;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Applies and removes the relay of each RedisCluster, and queries it. Thread-safe. */
final class Relays {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final List<Class<? extends HasMetadata>> KINDS =
            List.of(Deployment.class, Service.class, Secret.class, NetworkPolicy.class);

    private final ImageSettings settings;
    private final NamespaceLimitsCache limits;
    private final Slot<Map<Class<?>, Applied>> applied;

    private record Applied(HasMetadata wanted, HasMetadata result) {}

    Relays(ClusterMemory memory, ImageSettings settings, NamespaceLimitsCache limits) {
        this.applied = memory.slot();
        this.settings = settings;
        this.limits = limits;
    }

    /** Applies the Service, and returns its IP address. */
    String applyService(RedisCluster cluster, SourceRecord record, Context<RedisCluster> context) {
        Service wanted = RelayObjects.service(cluster, record.shards(), record.get(SourceRecord.RELAY_ADDRESS));
        return apply(Service.class, wanted, cluster, context).getSpec().getClusterIP();
    }

    /** Applies the objects other than the Service. */
    void applyRelay(RedisCluster cluster, RelayConfig config, Context<RedisCluster> context) {
        if (NetworkIsolation.isMissing(cluster, context) && !exists(cluster, context)) {
            throw new FollowException(
                    SourceFollowing.APPLY_REFUSED,
                    "the relay does not start until the NetworkPolicy " + ClusterNames.networkPolicy(cluster)
                            + " exists; see the condition NetworkIsolated");
        }
        apply(Secret.class, RelayObjects.secret(cluster, config), cluster, context);
        applyPolicy(cluster, config.shards().size(), context);
        boolean tls = config.target().certificateDirectory() != null;
        apply(Deployment.class, RelayObjects.deployment(cluster, tls, settings, limits.get(cluster)), cluster, context);
    }

    /** Updates the NetworkPolicy of an existing relay, so that a problem with the source does not keep it open. */
    void restrict(RedisCluster cluster, int shards, Context<RedisCluster> context) {
        try {
            if (exists(cluster, context)) {
                applyPolicy(cluster, shards, context);
            }
        } catch (FollowException e) {
            // applyRelay reports the same failure.
        }
    }

    private static boolean exists(RedisCluster cluster, Context<RedisCluster> context) {
        return cached(Deployment.class, ClusterNames.relay(cluster), cluster, context)
                        .isPresent()
                || cached(Secret.class, ClusterNames.relay(cluster), cluster, context)
                        .isPresent();
    }

    /** The relay keeps its NetworkPolicy while the Redis nodes should have one. */
    private void applyPolicy(RedisCluster cluster, int shards, Context<RedisCluster> context) {
        Optional<NetworkPolicy> nodes = ClientNetworkPolicy.find(cluster, context);
        if (nodes.isPresent()) {
            apply(NetworkPolicy.class, RelayObjects.networkPolicy(cluster, shards, nodes.get()), cluster, context);
        } else if (!NetworkIsolation.isWanted(cluster, false)) {
            remove(NetworkPolicy.class, cluster, context);
        }
    }

    /** Returns the configuration in the relay's Secret; empty if there is none, or it is invalid. */
    Optional<RelayConfig> config(RedisCluster cluster, Context<RedisCluster> context) {
        try {
            return last(Secret.class, cluster)
                    .map(known -> (Secret) known.result())
                    .or(() -> cached(Secret.class, ClusterNames.relay(cluster), cluster, context))
                    .flatMap(secret -> PasswordEntry.read(secret, RelayObjects.CONFIG_FILE))
                    .map(RelayConfig::fromJson);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the password with which the operator queries the relay. */
    String operatorKey(RedisCluster cluster, Context<RedisCluster> context) {
        return config(cluster, context)
                .map(config -> config.target().operatorKey())
                .orElseGet(RandomPassword::next);
    }

    /**
     * Queries the relay, and puts {@code config} into effect without waiting for the kubelet to update the file.
     *
     * @throws FollowException if the relay does not answer
     */
    RelayStatus status(
            RedisCluster cluster,
            String address,
            RelayConfig config,
            Transport transport,
            Context<RedisCluster> context) {
        SSLSocketFactory tls = transport
                .tls()
                .filter(any -> config.target().certificateDirectory() != null)
                .map(with -> new NodeSocketFactory(with::authorities, with::identity, with.host()))
                .orElse(null);
        try (RelayClient relay = RelayClient.connect(
                address, Following.relayPort(0), config.target().operatorKey(), tls, TIMEOUT)) {
            RelayStatus status = relay.status();
            if (!config.digest().equals(status.config())) {
                relay.apply(config);
            }
            return status;
        } catch (IOException e) {
            throw new FollowException(
                    SourceFollowing.RELAY_UNAVAILABLE,
                    cached(Deployment.class, ClusterNames.relay(cluster), cluster, context)
                            .flatMap(FailedCreates::of)
                            .map(why -> "the relay's pod cannot be created: " + why)
                            .orElse("the relay does not answer; if this persists, run: kubectl describe pods -n "
                                    + cluster.getMetadata().getNamespace() + " -l " + RelayObjects.LABEL + "="
                                    + cluster.getMetadata().getName()));
        }
    }

    /** Stops the relay and deletes the source's credentials. The Service keeps its address for a later relay. */
    void stop(RedisCluster cluster, Context<RedisCluster> context) {
        remove(Deployment.class, cluster, context);
        remove(Secret.class, cluster, context);
    }

    /** Deletes all objects of the relay. */
    void remove(RedisCluster cluster, Context<RedisCluster> context) {
        KINDS.forEach(kind -> remove(kind, cluster, context));
        applied.remove(cluster.getMetadata().getUid());
    }

    private void remove(Class<? extends HasMetadata> kind, RedisCluster cluster, Context<RedisCluster> context) {
        cached(kind, ClusterNames.relay(cluster), cluster, context)
                .ifPresent(object -> context.getClient().resource(object).delete());
    }

    /** Skips the request if neither the wanted object nor the stored one has changed since the last request. */
    private <T extends HasMetadata> T apply(
            Class<T> kind, T wanted, RedisCluster cluster, Context<RedisCluster> context) {
        Optional<T> present = cached(kind, wanted.getMetadata().getName(), cluster, context);
        Optional<Applied> last =
                last(kind, cluster).filter(known -> known.wanted().equals(wanted));
        if (present.isPresent()
                && last.isPresent()
                && revision(present.get()).equals(revision(last.get().result()))) {
            return present.get();
        }
        KubernetesClient client = context.getClient();
        try {
            if (present.isEmpty()) {
                Optional.ofNullable(client.resource(wanted).get())
                        .ifPresent(found -> RelayObjects.requireOwned(found, cluster));
            }
            T result = client.resource(wanted).forceConflicts().serverSideApply();
            applied.compute(cluster.getMetadata().getUid(), (uid, known) -> {
                Map<Class<?>, Applied> all = known == null ? new HashMap<>() : new HashMap<>(known);
                all.put(kind, new Applied(wanted, result));
                return all;
            });
            return result;
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                throw e;
            }
            throw new FollowException(
                    SourceFollowing.APPLY_REFUSED, "the relay cannot be created: " + ServerRefusal.advice(e));
        }
    }

    private Optional<Applied> last(Class<?> kind, RedisCluster cluster) {
        return Optional.ofNullable(
                applied.getOrDefault(cluster.getMetadata().getUid(), Map.of()).get(kind));
    }

    private static String revision(HasMetadata object) {
        Long generation = object.getMetadata().getGeneration();
        return object.getMetadata().getUid() + "/"
                + (generation == null ? object.getMetadata().getResourceVersion() : generation.toString());
    }

    private static <T extends HasMetadata> Optional<T> cached(
            Class<T> kind, String name, RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(kind)
                .filter(object -> object.getMetadata().getName().equals(name) && RelayObjects.isOwned(object, cluster))
                .findFirst();
    }
}
