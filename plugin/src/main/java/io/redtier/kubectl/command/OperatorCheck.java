package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.ClusterSummary;
import io.redtier.kubectl.status.LeaseWatch;
import io.redtier.kubectl.status.LeaseWatch.Verdict;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that an operator keeps the status current. It reports an outdated status only with evidence: if the Lease
 * cannot be read, it prints a note instead. Valid for one command.
 */
final class OperatorCheck {

    private static final String LEASES = "leases.coordination.k8s.io";
    private static final String NAME = "redtier-operator";
    private static final String USUAL_NAMESPACE = "redtier-system";
    private static final String NO_ELECTION = "none";
    private static final long POLL_MILLIS = 500;

    private final Kubectl kubectl;
    private final Terminal terminal;
    private final Map<String, Optional<String>> byLease = new HashMap<>();
    private boolean waited;

    OperatorCheck(Kubectl kubectl, Terminal terminal) {
        this.kubectl = kubectl;
        this.terminal = terminal;
    }

    /** Returns why the status of a RedisCluster is outdated; empty unless no operator holds the Lease. */
    Optional<String> outdated(JsonNode cluster) {
        return outdated(cluster.at("/status/operatorLease").asText(""));
    }

    /** Returns the same for other kinds, whose status does not name the Lease. A RedisCluster nearby may. */
    Optional<String> outdated() {
        List<String> named;
        try {
            named = kubectl.list(Kind.RedisCluster.resource()).stream()
                    .map(cluster -> cluster.at("/status/operatorLease").asText(""))
                    .filter(lease -> !lease.isEmpty())
                    .distinct()
                    .toList();
        } catch (PluginFailure e) {
            named = List.of();
        }
        return outdated(named.size() == 1 ? named.get(0) : "");
    }

    /** Returns the summary of a RedisCluster, marked as outdated if it is. */
    ClusterSummary summarize(JsonNode cluster) {
        ClusterSummary summary = ClusterSummary.of(cluster);
        return outdated(cluster).map(summary::asOutdated).orElse(summary);
    }

    /** Returns whether a check took so long that objects which were read before it should be read again. */
    boolean hasWaited() {
        return waited;
    }

    /** Prints the warning, if there is one, and returns the exit code of a command that would exit with {@code usual}. */
    int warn(Optional<String> outdated, int usual) {
        outdated.ifPresent(why -> terminal.say("warning: " + why));
        return outdated.isPresent() ? ExitCode.NOT_WELL : usual;
    }

    private Optional<String> outdated(String lease) {
        return byLease.computeIfAbsent(lease, this::check);
    }

    private Optional<String> check(String lease) {
        try {
            String[] parts = lease.split("/", 2);
            return lease.equals(NO_ELECTION)
                    ? Optional.empty()
                    : parts.length == 2 ? watch(parts[0], parts[1], read(parts[0], parts[1])) : search();
        } catch (PluginFailure e) {
            terminal.say(
                    "note: the status may be outdated, because the operator's Lease cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Searches for the Lease if no status names it. Finding none proves nothing, because it is optional. */
    private Optional<String> search() {
        List<JsonNode> found;
        try {
            found = kubectl.inAllNamespaces().list(LEASES, "--field-selector=metadata.name=" + NAME);
        } catch (PluginFailure denied) {
            JsonNode usual = read(USUAL_NAMESPACE, NAME);
            if (usual.isMissingNode()) {
                throw denied;
            }
            found = List.of(usual);
        }
        Optional<String> outdated = Optional.empty();
        for (JsonNode lease : found) {
            outdated = watch(Kubectl.namespace(lease), NAME, lease);
            if (outdated.isEmpty()) {
                break;
            }
        }
        return outdated;
    }

    private Optional<String> watch(String namespace, String name, JsonNode first) {
        long start = System.nanoTime();
        Verdict verdict = LeaseWatch.of(first, first, Duration.ZERO, Instant.now());
        while (verdict == Verdict.UNDECIDED) {
            waited = true;
            if (!Sleep.forMillis(POLL_MILLIS)) {
                throw new PluginFailure(ExitCode.FAILED, "interrupted");
            }
            Duration watched = Duration.ofNanos(System.nanoTime() - start);
            verdict = LeaseWatch.of(first, read(namespace, name), watched, Instant.now());
        }
        String since = LeaseWatch.renewed(first)
                .map(time -> " (last renewed at " + time.truncatedTo(ChronoUnit.SECONDS) + ")")
                .orElse("");
        return verdict == Verdict.HELD
                ? Optional.empty()
                : Optional.of("the status is outdated, because no operator holds the Lease " + namespace + "/" + name
                        + since + ". Check the operator with: kubectl get pods -n " + namespace);
    }

    private JsonNode read(String namespace, String name) {
        return kubectl.inNamespace(namespace).find(LEASES, name).orElse(MissingNode.getInstance());
    }
}
