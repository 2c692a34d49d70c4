package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets {@code spec.source.promote}, and reports the progress of the cut-over. */
@Command(
        name = "promote",
        defaultValueProvider = PromoteCommand.LongerTimeout.class,
        description = "Makes a RedisCluster that follows a source writable. By default, the operator compares the data,"
                + " stops writes on the source permanently, and waits for the last write.")
final class PromoteCommand extends ClusterCommand {

    private static final String PROMOTED = Promoted.TYPE.name();

    /** Reasons of the conditions that only a forced promotion ignores. */
    private static final Set<Reason> RISKS =
            Set.of(Promoted.COPY_DIVERGED, Promoted.COPY_TOO_LARGE, Promoted.SETTINGS_NEED_APPROVAL);

    /** The other reasons of the condition Promoted that waiting does not resolve. */
    private static final Set<Reason> NEEDS_ACTION = Set.of(
            Promoted.FENCE_DENIED,
            Promoted.ALREADY_FENCED,
            SourceCompatible.PERMISSION_DENIED,
            Promoted.DATA_DIFFERS,
            Promoted.SLOTS_CHANGED,
            Promoted.COPY_LOST);

    @Parameters(paramLabel = "REDISCLUSTER", description = "Name of the RedisCluster.")
    private String name;

    @Option(names = "--stop-writes", description = "Let the operator stop writes on the source. This is the default.")
    private boolean stopWrites;

    @Option(names = "--writes-stopped", description = "You have stopped all writers. The source is not modified.")
    private boolean writesStopped;

    @Option(names = "--force", description = "The source is gone. Writes that were not replicated are lost.")
    private boolean force;

    @Option(names = "--cancel", description = "Withdraw a promotion that has not happened yet.")
    private boolean cancel;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    private String lastProgress = "";

    /** The comparison alone can take more than the usual minute. */
    static final class LongerTimeout implements IDefaultValueProvider {
        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option && option.longestName().equals("--timeout") ? "5m" : null;
        }
    }

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (Stream.of(stopWrites, writesStopped, force, cancel)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new PluginFailure(
                    ExitCode.USAGE, "use only one of --stop-writes, --writes-stopped, --force and --cancel");
        }
        JsonNode cluster = kubectl.get(Kind.RedisCluster, name);
        if (isPromoted(cluster) && !cancel) {
            terminal.out().println(SafeText.of(name + " was already promoted at " + status(cluster, "promotedAt")));
            return ExitCode.OK;
        }
        if (cancel) {
            return cancel(kubectl, terminal, cluster);
        }
        requirePromotable(cluster);
        // The question states which writes may be lost, and a request would be carried out at an unknown time.
        new OperatorCheck(kubectl, terminal).outdated(cluster).ifPresent(why -> {
            throw new PluginFailure(ExitCode.NOT_WELL, "cannot promote: " + why);
        });
        Promotion promotion = force ? Promotion.Force : writesStopped ? Promotion.WritesStopped : Promotion.StopWrites;
        consent.require(terminal, question(promotion, cluster));
        long generation = request(kubectl, promotion.name());
        String result = patience.await(
                () -> progress(kubectl.get(Kind.RedisCluster, name), generation, terminal),
                name + " is not promoted yet; " + stillRequested(cluster),
                () -> new OperatorCheck(kubectl, terminal).outdated(cluster));
        terminal.out().println(SafeText.of(result));
        return ExitCode.OK;
    }

    private void requirePromotable(JsonNode cluster) {
        requireSource(cluster);
        if (cluster.at("/spec/source/dryRun").asBoolean()) {
            throw new PluginFailure(
                    ExitCode.USAGE, "a dry run copies nothing that could be promoted; remove spec.source.dryRun first");
        }
        if (status(cluster, "copiedAt").isEmpty()) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL, "the first copy is not complete; see: kubectl redtier status " + name);
        }
    }

    private void requireSource(JsonNode cluster) {
        if (!cluster.path("spec").has("source")) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RedisCluster " + name + " follows no source; to promote a replica, use: kubectl redtier failover "
                            + name);
        }
        if (cluster.at("/spec/paused").asBoolean()) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL, "the operator changes nothing while spec.paused is true; set it to false first");
        }
    }

    private String question(Promotion promotion, JsonNode cluster) {
        String source =
                "ExternalRedis " + cluster.at("/spec/source/externalRedis").asText();
        String inSync = status(cluster, "lastInSyncAt");
        return switch (promotion) {
            case StopWrites -> "Stop all writes on " + source + " permanently, and promote " + name + "?";
            case WritesStopped ->
                "Are all writers of " + source + " stopped for good, so that " + name + " can be promoted?";
            case Force ->
                (status(cluster, "phase").equals("Following")
                                ? source + " is still reachable, and will keep accepting writes. "
                                : "")
                        + "Writes that " + source + " acknowledged after "
                        + (inSync.isEmpty() ? "the last contact" : inSync) + " may be lost. " + risks(cluster)
                        + "Promote " + name
                        + " anyway?";
        };
    }

    /** Returns the first sentence of each condition that would block another kind of promotion. */
    private static String risks(JsonNode cluster) {
        StringBuilder risks = new StringBuilder();
        for (JsonNode condition : cluster.at("/status/conditions")) {
            String type = condition.path("type").asText();
            if (!type.equals(PROMOTED) && hasReason(condition, RISKS)) {
                risks.append("Also, ")
                        .append(message(cluster, type).split("\\. ", 2)[0])
                        .append(". ");
            }
        }
        return risks.toString();
    }

    private int cancel(Kubectl kubectl, Terminal terminal, JsonNode cluster) {
        requireNotPromoted(cluster);
        requireSource(cluster);
        long generation = request(kubectl, null);
        patience.await(
                () -> {
                    JsonNode current = kubectl.get(Kind.RedisCluster, name);
                    requireNotPromoted(current);
                    return Optional.of(current)
                            .filter(any ->
                                    current.at("/status/observedGeneration").asLong() >= generation
                                            && condition(current, PROMOTED).isMissingNode());
                },
                "the request is withdrawn, but the source may still reject writes; see: kubectl redtier status " + name,
                () -> new OperatorCheck(kubectl, terminal).outdated(cluster));
        terminal.out().println("no promotion of " + name + " is requested; it keeps following its source");
        return ExitCode.OK;
    }

    private void requireNotPromoted(JsonNode cluster) {
        if (!status(cluster, "promotedAt").isEmpty()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    name + " was promoted at " + status(cluster, "promotedAt") + ", which cannot be undone");
        }
    }

    /** Sets the field, or removes it for null, and returns the resulting generation. */
    private long request(Kubectl kubectl, String promotion) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("spec").putObject("source").put("promote", promotion);
        return Long.parseLong(kubectl.run(List.of(
                        "patch",
                        Kind.RedisCluster.resource(),
                        name,
                        "--type=merge",
                        "--patch=" + change,
                        "--output=jsonpath={.metadata.generation}"))
                .strip());
    }

    /** Prints what the promotion waits for whenever that changes, and returns the result when it is complete. */
    private Optional<String> progress(JsonNode cluster, long generation, Terminal terminal) {
        JsonNode condition = condition(cluster, PROMOTED);
        String message = message(cluster, PROMOTED);
        if (isPromoted(cluster)) {
            String pause = status(cluster, "writePauseMillis");
            return Optional.of(name + ": " + message + (pause.isEmpty() ? "" : "; writes paused for " + pause + " ms"));
        }
        if (!condition.path("status").asText().equals("False")
                || condition.path("observedGeneration").asLong() < generation) {
            return Optional.empty();
        }
        if (hasReason(condition, NEEDS_ACTION) || hasReason(condition, RISKS)) {
            throw new PluginFailure(ExitCode.NOT_WELL, message + ". Not promoted; " + stillRequested(cluster));
        }
        if (!message.equals(lastProgress)) {
            lastProgress = message;
            terminal.say(message);
        }
        return Optional.empty();
    }

    private String stillRequested(JsonNode cluster) {
        return "the operator keeps trying. To withdraw the request: kubectl redtier promote " + name + " --cancel -n "
                + Kubectl.namespace(cluster);
    }

    private static boolean isPromoted(JsonNode cluster) {
        return status(cluster, "phase").equals("Promoted");
    }

    private static String status(JsonNode cluster, String field) {
        return cluster.at("/status/source").path(field).asText();
    }

    /** Returns the message of a condition. */
    private static String message(JsonNode cluster, String type) {
        return condition(cluster, type).path("message").asText();
    }

    private static JsonNode condition(JsonNode cluster, String type) {
        for (JsonNode entry : cluster.at("/status/conditions")) {
            if (entry.path("type").asText().equals(type)) {
                return entry;
            }
        }
        return MissingNode.getInstance();
    }

    private static boolean hasReason(JsonNode condition, Set<Reason> reasons) {
        return reasons.stream()
                .map(Reason::name)
                .anyMatch(condition.path("reason").asText()::equals);
    }
}
