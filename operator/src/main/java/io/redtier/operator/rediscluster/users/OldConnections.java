package io.redtier.operator.rediscluster.users;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RotationSpec;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Closes the connections that may have authenticated with a password from before a rotation. Redis does not record which
 * password a connection used, so each user is disconnected once on each pod. Only the completion is stored: a new leader
 * starts an unfinished round again. Not thread-safe.
 */
final class OldConnections {

    private record Closed(String podUid, String user) {}

    private final Set<Closed> closed = ConcurrentHashMap.newKeySet();
    private Optional<Instant> rotatedAt = Optional.empty();
    private boolean complete;

    /** Returns whether {@code spec.auth.rotation.closeConnections} has yet to take effect for this rotation. */
    static boolean areDue(RedisCluster cluster, PasswordRotation rotation) {
        RotationSpec spec = cluster.getSpec().getAuth().getRotation();
        return spec != null
                && Boolean.TRUE.equals(spec.getCloseConnections())
                && rotation.isOverlapOver()
                && !rotation.connectionsClosed();
    }

    boolean areClosedAfter(PasswordRotation rotation) {
        return complete && rotatedAt.equals(rotation.at());
    }

    /**
     * Disconnects users on the pods that no longer accept their previous passwords.
     *
     * @param applied the results of applying {@code plan}, which has no previous passwords
     * @return the message for an Event, if all pods are done
     */
    Optional<String> close(
            PasswordRotation rotation,
            UserPlan plan,
            ClusterPods pods,
            List<Result> applied,
            Disconnector disconnector) {
        if (!rotatedAt.equals(rotation.at())) {
            rotatedAt = rotation.at();
            closed.clear();
        }
        // A pod that does not respond to the operator may still serve its clients.
        List<PodRef> all = Stream.concat(pods.data().stream(), pods.sentinels().stream())
                .filter(pod -> !pod.ip().isEmpty())
                .toList();
        Map<PodRef, List<String>> due = new HashMap<>();
        for (PodRef pod : all) {
            applied.stream()
                    .filter(result ->
                            result.pod().equals(pod.name()) && result.failure().isEmpty())
                    .map(result -> remaining(plan, pods, pod)
                            .filter(user -> !result.refused().containsKey(user))
                            .toList())
                    .filter(users -> !users.isEmpty())
                    .forEach(users -> due.put(pod, users));
        }
        disconnector.disconnect(due, pods.sentinels(), (pod, user) -> closed.add(new Closed(pod.uid(), user)));
        complete = !all.isEmpty()
                && all.stream()
                        .allMatch(pod -> remaining(plan, pods, pod).findAny().isEmpty());
        if (!complete) {
            return Optional.empty();
        }
        closed.clear();
        return Optional.of("the passwords from before " + rotatedAt.orElseThrow()
                + " no longer work, and the connections of their users were closed on all pods");
    }

    private Stream<String> remaining(UserPlan plan, ClusterPods pods, PodRef pod) {
        UserPlan.Users users = pods.sentinels().contains(pod) ? plan.onSentinels() : plan.onDataNodes(Set.of());
        List<String> custom = plan.given().users().stream().map(AclUser::name).toList();
        return Stream.concat(
                        Stream.of(users.administrator()), users.users().stream().map(AclUser::name))
                .filter(user -> !custom.contains(user) && !closed.contains(new Closed(pod.uid(), user)));
    }
}
