package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.ClusterKind;
import io.redtier.kubectl.cli.CliSession;
import io.redtier.kubectl.cli.CliTarget;
import io.redtier.kubectl.explain.ClusterText;
import io.redtier.kubectl.explain.PublishedPolicies;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.queue.StoredJob;
import io.redtier.runtime.document.QueueEntry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a job's payload, which it reads from Redis so that no Kubernetes object ever holds it. */
@Command(
        name = "payload",
        description = "Prints the payload of a dead letter, or of another unfinished job, as JSON."
                + " Requires the permission to create pods/exec.")
final class PayloadCommand extends ClusterCommand {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private QueueTarget target;

    @Parameters(index = "2", paramLabel = "ID", description = "ID of the job.")
    private String id;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "With json, prints an object that also has the job's ID, state and error.")
    private Format format;

    /** YAML would not keep the payload's numbers as they are written. */
    enum Format {
        json
    }

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        QueueEntry queue = published(kubectl, target.get(kubectl));
        String key = StoredJob.key(queue, target.queue, id);
        StoredJob job = StoredJob.parse(id, read(kubectl, queue.cluster(), key))
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_FOUND,
                        "queue " + target.queue + " has no unfinished job '" + id + "'; list its dead letters with:"
                                + " kubectl redtier queue dead " + target.policy + " " + target.queue + " -n "
                                + kubectl.namespace()));
        terminal.out().println(format == null ? job.payloadJson() : job.json());
        return ExitCode.OK;
    }

    private QueueEntry published(Kubectl kubectl, JsonNode policy) {
        String name = Kubectl.namespace(policy) + "/" + Kubectl.name(policy);
        return PublishedPolicies.read(kubectl).stream()
                .map(document -> document.queues().get(target.queue))
                .filter(Objects::nonNull)
                .filter(queue -> queue.policy().equals(name))
                .findFirst()
                .orElseThrow(() -> new PluginFailure(
                        ExitCode.NOT_WELL,
                        "queue " + target.queue
                                + " is not published to any workload; see: kubectl redtier explain policy "
                                + target.policy + " -n " + Kubectl.namespace(policy)));
    }

    /** @param clusterId namespace and name, as in a policy document */
    private static String read(Kubectl kubectl, String clusterId, String key) {
        String[] parts = clusterId.split("/", 2);
        if (ClusterKind.ofUniqueName(parts[1]) != ClusterKind.RedisCluster) {
            throw new PluginFailure(
                    ExitCode.FAILED,
                    "the queue is in " + ClusterText.of(clusterId) + ", which has no pod to read from; run this command"
                            + " with your own Redis client: HGET " + key + " payload");
        }
        Kubectl there = kubectl.inNamespace(parts[0]);
        JsonNode cluster = there.get(Kind.RedisCluster, parts[1]);
        List<String> arguments = StoredJob.query(key, CliTarget.isSharded(cluster));
        return new CliSession(CliTarget.primary(cluster, null), arguments, CliSession.Input.STREAM, CONNECT_TIMEOUT)
                .output(there);
    }
}
