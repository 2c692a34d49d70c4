package io.redtier.operator.policy.redis;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Syncs the document of one workload to the RedisClusters that it names, and knows what is not there yet and why. Not
 * thread-safe: its workload's lock guards it.
 */
public final class RedisDocumentSync {

    private final String key;
    private final RedisDocuments redis;
    private final EndpointBackoff backoff;
    private final Clock clock;
    private final Duration verifyEvery;
    private final Map<ClusterId, Verified> verified = new HashMap<>();
    private final Map<ClusterId, Instant> recoveries = new HashMap<>();

    /** The user that was defined on each node. */
    private final Map<ClusterId, Map<String, AclUser>> allowed = new HashMap<>();

    /** What was on a primary at a time. */
    private record Verified(String host, String json, Instant at) {}

    public RedisDocumentSync(
            String key, RedisDocuments redis, EndpointBackoff backoff, Clock clock, Duration verifyEvery) {
        this.key = key;
        this.redis = redis;
        this.backoff = backoff;
        this.clock = clock;
        this.verifyEvery = verifyEvery;
    }

    /**
     * Reads what is on those primaries of which that is not known, or not any more.
     *
     * @param endpoints how to reach each cluster
     * @param problems takes why a cluster could not be read
     * @return what was found, as far as it is a document
     */
    public Map<ClusterId, Published> refresh(
            Map<ClusterId, ClusterEndpoint> endpoints, Map<ClusterId, String> problems) {
        Map<ClusterId, Published> found = new TreeMap<>();
        verified.keySet().retainAll(endpoints.keySet());
        recoveries.keySet().retainAll(endpoints.keySet());
        endpoints.forEach((cluster, endpoint) -> {
            Verified last = verified.get(cluster);
            boolean due = last == null
                    || !last.host().equals(endpoint.host())
                    || !last.at().plus(verifyEvery).isAfter(clock.instant());
            if (due) {
                verified.remove(cluster);
                attempt(cluster, endpoint.host(), "did not accept the policy document", problems, () -> {
                    String json = redis.read(endpoint, key).orElse("");
                    verified.put(cluster, new Verified(endpoint.host(), json, clock.instant()));
                    published(json).ifPresent(published -> found.put(cluster, published));
                });
            }
        });
        return found;
    }

    /**
     * Grants the workload what its document needs, before any instance gets the document: on every primary, since any
     * of them may have its keys, and on the replicas that can be reached, since any of them may be the next primary.
     * Others learn of it through the RedisCluster.
     */
    public void allow(
            Map<ClusterId, ClusterEndpoint> endpoints, Map<ClusterId, AclUser> users, Map<ClusterId, String> problems) {
        allowed.keySet().retainAll(users.keySet());
        users.forEach((cluster, user) -> {
            ClusterEndpoint endpoint = endpoints.get(cluster);
            if (endpoint == null || problems.containsKey(cluster)) {
                return;
            }
            Map<String, AclUser> told = allowed.computeIfAbsent(cluster, any -> new HashMap<>());
            told.keySet()
                    .removeIf(host -> !endpoint.primaries().contains(host)
                            && !endpoint.replicas().contains(host));
            endpoint.primaries().forEach(host -> allow(cluster, host, endpoint, user, told, problems));
            endpoint.replicas().forEach(host -> allow(cluster, host, endpoint, user, told, new HashMap<>()));
        });
    }

    /**
     * Makes the reachable servers accept a user's new password. The others receive it from the controller of their Redis.
     *
     * @param addresses of Redis nodes and sentinels, with ports
     */
    public void addPassword(ClusterId cluster, ClusterEndpoint endpoint, Set<String> addresses, AclUser user) {
        for (String address : addresses) {
            // A separate backoff, because a Redis node that rejects documents may still accept logins.
            attempt(
                    cluster,
                    "passwords of " + address,
                    "did not accept a password",
                    new HashMap<>(),
                    () -> redis.addPassword(endpoint, address, user));
        }
    }

    private void allow(
            ClusterId cluster,
            String host,
            ClusterEndpoint endpoint,
            AclUser user,
            Map<String, AclUser> told,
            Map<ClusterId, String> problems) {
        if (!user.equals(told.get(host))) {
            attempt(cluster, host, "did not accept the workload's user", problems, () -> {
                redis.define(endpoint, host, user);
                told.put(host, user);
            });
        }
    }

    /**
     * Writes the document where it is not, as {@code json} has it with its signature, except where {@code problems} has
     * something already.
     */
    public void write(
            Map<ClusterId, ClusterEndpoint> endpoints,
            PolicyDocument document,
            String json,
            Map<ClusterId, String> problems) {
        write(endpoints, json, problems, endpoint -> redis.write(endpoint, key, json, document.generation()));
    }

    /** The same for a document that removes itself after {@code life}. */
    public void writeFor(
            Duration life,
            Map<ClusterId, ClusterEndpoint> endpoints,
            PolicyDocument document,
            String json,
            Map<ClusterId, String> problems) {
        write(endpoints, json, problems, endpoint -> redis.writeFor(life, endpoint, key, json, document.generation()));
    }

    private void write(
            Map<ClusterId, ClusterEndpoint> endpoints,
            String json,
            Map<ClusterId, String> problems,
            Consumer<ClusterEndpoint> write) {
        endpoints.forEach((cluster, endpoint) -> {
            Verified last = verified.get(cluster);
            if (!problems.containsKey(cluster) && (last == null || !last.json().equals(json))) {
                boolean written =
                        attempt(cluster, endpoint.host(), "did not accept the policy document", problems, () -> {
                            write.accept(endpoint);
                            verified.put(cluster, new Verified(endpoint.host(), json, clock.instant()));
                        });
                if (!written) {
                    verified.remove(cluster);
                }
            }
        });
    }

    /** Forgets what is known of some clusters: a primary that comes back may have come back empty. */
    public void invalidate(Set<ClusterId> clusters) {
        verified.keySet().removeAll(clusters);
    }

    /** Notes the last automatic recovery of a cluster. After a new one, the same address may have an older document. */
    public void recovered(ClusterId cluster, Instant at) {
        if (!at.equals(recoveries.put(cluster, at))) {
            verified.remove(cluster);
        }
    }

    /** Removes the document from a primary, and says whether that was done. */
    public boolean remove(ClusterId cluster, ClusterEndpoint endpoint, Map<ClusterId, String> problems) {
        verified.remove(cluster);
        return attempt(
                cluster,
                endpoint.host(),
                "did not delete the policy document",
                problems,
                () -> redis.remove(endpoint, key));
    }

    /** How long to wait before the first of these clusters may be tried again; empty if none is waited for. */
    public Optional<Duration> pause(Map<ClusterId, ClusterEndpoint> endpoints, Set<ClusterId> failed) {
        return failed.stream()
                .filter(endpoints::containsKey)
                .flatMap(cluster -> endpoints.get(cluster).primaries().stream()
                        .flatMap(host -> backoff.closed(cluster, host, key).stream()))
                .map(failure -> Duration.between(clock.instant(), failure.until()))
                .min(Duration::compareTo);
    }

    private boolean attempt(
            ClusterId cluster, String host, String otherwise, Map<ClusterId, String> problems, Runnable action) {
        Optional<EndpointBackoff.Failure> closed = backoff.closed(cluster, host, key);
        if (closed.isPresent()) {
            problems.put(cluster, closed.get().why());
            return false;
        }
        try {
            action.run();
            backoff.succeeded(cluster, host, key);
            return true;
        } catch (JedisException e) {
            String why = "Redis node " + host + " " + otherwise + ": " + Brief.quote(e.getMessage());
            problems.put(cluster, why);
            backoff.failed(cluster, host, key, why, e);
            return false;
        }
    }

    /**
     * Nobody can have loaded what is no document, so it does not count. Whether the operator signed it does not matter:
     * instances without a key may have loaded it all the same.
     */
    private static Optional<Published> published(String stored) {
        byte[] json = DocumentSignature.remove(stored.getBytes(StandardCharsets.UTF_8));
        try {
            return json.length == 0
                    ? Optional.empty()
                    : Optional.of(new Published(
                            PolicyDocuments.read(json).generation(), new String(json, StandardCharsets.UTF_8)));
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }
}
