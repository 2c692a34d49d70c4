package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.policy.QueueStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sets or removes {@code paused} in a queue's spec, and waits until the instances have loaded the change. */
abstract class QueuePauseCommand extends ClusterCommand {
    private final boolean pause;

    @Mixin
    private QueueTarget target;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    QueuePauseCommand(boolean pause) {
        this.pause = pause;
    }

    @Command(
            name = "pause",
            description = "Lets workers start no jobs. Running jobs finish, and jobs can still be added.")
    static final class Pause extends QueuePauseCommand {
        Pause() {
            super(true);
        }
    }

    @Command(name = "resume", description = "Lets workers start jobs again.")
    static final class Resume extends QueuePauseCommand {
        Resume() {
            super(false);
        }
    }

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        target.get(kubectl);
        consent.require(terminal, (pause ? "Pause" : "Resume") + " the queue " + target.queue + "?");
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        // Null removes the field.
        patch.putObject("spec").putObject("queues").putObject(target.queue).put("paused", pause ? Boolean.TRUE : null);
        kubectl.run(List.of("patch", Kind.CachePolicy.resource(), target.policy, "--type=merge", "--patch=" + patch));
        patience.await(
                () -> applied(target.get(kubectl)),
                "the change is not in effect in all instances yet; see: kubectl redtier explain policy "
                        + target.policy,
                () -> new OperatorCheck(kubectl, terminal).outdated());
        terminal.out().println((pause ? "paused: " : "resumed: ") + target.queue);
        return ExitCode.OK;
    }

    private Optional<QueueStatus> applied(JsonNode policy) {
        boolean loaded = policy.at("/status/observedGeneration").asLong()
                        >= policy.at("/metadata/generation").asLong()
                && policy.at("/status/instances/loaded").asInt()
                        == policy.at("/status/instances/total").asInt();
        return target.status(policy).filter(status -> loaded && Boolean.TRUE.equals(status.getPaused()) == pause);
    }
}
