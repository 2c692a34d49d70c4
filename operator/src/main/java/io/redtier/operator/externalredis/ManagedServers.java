package io.redtier.operator.externalredis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.ClusterFacts.NamespaceAccess;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.connection.ConnectionDeniedException;
import io.redtier.operator.connection.Requester;
import io.redtier.operator.connection.ServerGuard;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.runtime.protocol.InfoReply;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/**
 * Applies {@code spec.access} of a RedisCluster to every ExternalRedis that leads to it. The NetworkPolicy of the
 * RedisCluster cannot do that, because it allows the operator. What a server says about itself can only deny access.
 * Thread-safe.
 */
@ApplicationScoped
public class ManagedServers implements ServerGuard {

    private static final Logger LOG = Logger.getLogger(ManagedServers.class);

    /** Every version has started Redis and the sentinels from a file that is named after the pod's UID. */
    private static final Pattern POD_UID = Pattern.compile("/[0-9a-f-]{36}\\.([0-9a-f-]{36})\\.conf$");

    private static final Duration ACCESS_VALID = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final ManagedPods pods;
    private final Cache<Use, Boolean> allowed =
            Caffeine.newBuilder().expireAfterWrite(ACCESS_VALID).build();

    private record Use(ClusterId cluster, Requester requester) {}

    public ManagedServers(KubernetesClient client, WatchedNamespaces namespaces) {
        this.client = client;
        this.pods = new ManagedPods(client, namespaces);
    }

    @Override
    public void checkAddress(Requester requester, InetAddress address) {
        try {
            pods.atAddress(address).ifPresent(cluster -> require(cluster, requester));
        } catch (KubernetesClientException e) {
            LOG.debugf("Cannot look up %s, so the server's identity decides: %s", address, e.getMessage());
        }
    }

    /** A pod that this Kubernetes cluster does not have is an ordinary server, such as the source of a standby. */
    @Override
    public void checkServer(Requester requester, String info) {
        Matcher claim = POD_UID.matcher(InfoReply.parse(info).text("config_file"));
        try {
            if (claim.find()) {
                pods.withUid(claim.group(1)).ifPresent(cluster -> require(cluster, requester));
            }
        } catch (KubernetesClientException e) {
            LOG.debugf("Cannot look up the pod %s: %s", claim.group(1), e.getMessage());
            throw new ConnectionDeniedException(
                    ExternalReady.UNREACHABLE,
                    "the operator cannot check the access rules of this server, because a request to the API server"
                            + " failed; it retries automatically");
        }
    }

    /** The message does not name the RedisCluster, which belongs to another tenant. */
    private void require(ClusterId cluster, Requester requester) {
        if (!cluster.namespace().equals(requester.namespace())
                && !allowed.get(new Use(cluster, requester), this::isAllowed)) {
            throw new ConnectionDeniedException(
                    ExternalReady.NOT_ALLOWED,
                    "the server is a RedisCluster that does not allow namespace " + requester.namespace()
                            + (isShared(requester) ? " or the namespaces in spec.access" : "")
                            + "; ask its owner to extend spec.access.allowedNamespaces");
        }
    }

    private boolean isAllowed(Use use) {
        RedisCluster cluster = client.resources(RedisCluster.class)
                .inNamespace(use.cluster().namespace())
                .withName(use.cluster().name())
                .get();
        if (cluster == null) {
            return false;
        }
        Namespace namespace =
                client.namespaces().withName(use.requester().namespace()).get();
        return allows(
                use.cluster().namespace(),
                cluster.getSpec().getAccess(),
                use.requester(),
                namespace == null ? Map.of() : namespace.getMetadata().getLabels());
    }

    /** An ExternalRedis must not pass the access on to namespaces that the RedisCluster may not allow. */
    static boolean allows(String owner, AccessSpec access, Requester requester, Map<String, String> labels) {
        NamespaceAccess granted = NamespaceAccess.of(access);
        return granted.admits(owner, requester.namespace(), labels)
                && (granted.all() || !isShared(requester) || granted.equals(NamespaceAccess.of(requester.access())));
    }

    private static boolean isShared(Requester requester) {
        return !NamespaceAccess.of(requester.access()).equals(NamespaceAccess.SAME);
    }

    /** Returns why an ExternalRedis must not be used at all; empty if its status does not say so. */
    public static Optional<String> denial(ExternalRedis external) {
        return Optional.ofNullable(external.getStatus())
                .flatMap(status -> ExternalReady.TYPE.findIn(status.getConditions()))
                .filter(ExternalReady.NOT_ALLOWED::matches)
                .map(Condition::getMessage);
    }
}
