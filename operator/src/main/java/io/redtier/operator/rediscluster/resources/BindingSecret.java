package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.BindingRights;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Binding Secret: everything that a client needs to connect, laid out as the Service Binding specification says. */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class BindingSecret extends OwnedResource<Secret> {

    public BindingSecret() {
        super(Secret.class, ClusterNames::bindingSecret);
    }

    @Override
    protected boolean isHeldBack(WorkflowInput input, Context<RedisCluster> context) {
        return input.access().withholdsBindings();
    }

    @Override
    protected Secret desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return desired(
                cluster,
                login(cluster, input, context),
                TlsDirectives.areOn(input.state().config().live()),
                input.access().tls().files().map(TlsFiles::clientEntries).orElse(Map.of()));
    }

    public static Optional<Login> login(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return Passwords.of(cluster, input.access().passwords(), context)
                .map(password -> BindingRights.isClient(cluster, Passwords.boundUser(cluster, context))
                        ? new Login(ClientUser.NAME, input.access().userFiles().clientPassword())
                        : new Login(Passwords.administrator(cluster), password));
    }

    /** Whom clients are to log in as. */
    public record Login(String user, String password) {

        @Override
        public String toString() {
            return "Login[" + user + "]"; // never the password
        }
    }

    /**
     * Where clients get in.
     *
     * @param port of the primary, or of all nodes
     * @param sentinelHost of the sentinels
     * @param sentinelPort of the sentinels
     */
    public record Entrance(String host, int port, String sentinelHost, int sentinelPort) {}

    /**
     * The Secret.
     *
     * @param login empty when Redis asks for none
     * @param tls whether clients need TLS
     * @param certificates entries by which they verify the nodes and prove who they are; there before they need TLS
     */
    public static Secret desired(
            RedisCluster cluster, Optional<Login> login, boolean tls, Map<String, String> certificates) {
        Entrance inside = new Entrance(
                ClusterNames.host(cluster, ClusterNames.primary(cluster)),
                RedisPorts.REDIS,
                ClusterNames.host(cluster, ClusterNames.sentinel(cluster)),
                RedisPorts.SENTINEL);
        return secret(cluster, ClusterNames.bindingSecret(cluster), entries(cluster, inside, login, tls, certificates));
    }

    public static Map<String, String> entries(
            RedisCluster cluster,
            Entrance entrance,
            Optional<Login> login,
            boolean tls,
            Map<String, String> certificates) {
        Map<String, String> entries = new TreeMap<>();
        entries.put("type", "redis");
        entries.put("provider", "redtier");
        entries.put("host", entrance.host());
        entries.put("port", String.valueOf(entrance.port()));
        entries.put("mode", cluster.getSpec().getMode().name());
        if (tls) {
            entries.put("tls", "true");
        }
        entries.putAll(certificates);
        String authority = "";
        if (login.isPresent()) {
            entries.put("username", login.get().user());
            entries.put("password", login.get().password());
            // A URI has no '+' for a space.
            String escaped = URLEncoder.encode(login.get().password(), StandardCharsets.UTF_8)
                    .replace("+", "%20");
            authority = login.get().user() + ":" + escaped + "@";
        }
        String host = entrance.host().contains(":") ? "[" + entrance.host() + "]" : entrance.host();
        entries.put("uri", (tls ? "rediss://" : "redis://") + authority + host + ":" + entrance.port());
        // Spring Cloud Bindings reads a username only from url. That entry overrides an app's database number, so it is
        // left out where the app can log in without it.
        if (login.filter(client -> !client.user().equals(Passwords.DEFAULT_USER))
                .isPresent()) {
            entries.put("url", entries.get("uri"));
        }
        if (ClusterSpec.isSharded(cluster)) {
            entries.put("cluster.nodes", host + ":" + entrance.port());
        }
        if (ClusterSpec.hasSentinels(cluster)) {
            entries.put("sentinel-host", entrance.sentinelHost());
            entries.put("sentinel-port", String.valueOf(entrance.sentinelPort()));
            entries.put("primary-name", ClusterNames.monitored(cluster));
            login.ifPresent(client -> {
                entries.put("sentinel-username", client.user());
                entries.put("sentinel-password", client.password());
            });
        }
        return entries;
    }

    public static Secret secret(RedisCluster cluster, String name, Map<String, String> entries) {
        SecretBuilder secret = new SecretBuilder()
                .withMetadata(OwnedMetadata.of(cluster, name, Labels.REDIS))
                .withType("servicebinding.io/redis");
        entries.forEach((key, value) -> secret.addToData(key, SecretData.encode(value)));
        return secret.build();
    }
}
