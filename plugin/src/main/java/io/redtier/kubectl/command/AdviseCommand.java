package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.advice.RecordingLength;
import io.redtier.compiler.requests.RecordRequest;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.kubectl.advice.AdviceText;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.status.StatusReader;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Requests a recording, follows it, and prints its report. The request and the report stay in the policy. */
@Command(
        name = "advise",
        description = "Records a sample of a policy's traffic, and predicts what other TTLs or rates would do. Applies"
                + " nothing. Run it again without --for to resume, or to show the last report.")
final class AdviseCommand extends ClusterCommand {
    private static final Duration DEFAULT_DURATION = Duration.ofMinutes(10);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

    @Parameters(
            paramLabel = "POLICY",
            converter = PolicyArgument.AnyKind.class,
            description = "Name of a CachePolicy or RateLimitPolicy. If both exist, use cpol/NAME or rlim/NAME.")
    private PolicyArgument argument;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TargetOptions.Time.class,
            description = "How long to record, from 10s to 24h. A TTL needs three times its length. Default: 10m.")
    private Duration duration;

    @Option(names = "--cancel", description = "Stop the recording, and remove its report.")
    private boolean cancel;

    @Mixin
    private Patience patience;

    @Mixin
    private OutputFormat output;

    /** A policy as it was last read. */
    private record Found(Kind kind, JsonNode object) {
        String name() {
            return Kubectl.name(object);
        }

        String request() {
            return RequestSlot.RECORD.value(object);
        }

        /** Returns the operator's answer to the current request. */
        Optional<RecordingStatus> answer() {
            return answerTo(request(), object);
        }
    }

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        if (duration != null && (cancel || duration.compareTo(RecordRequest.MIN_DURATION) < 0)) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    cancel ? "--cancel takes no --for; omit one of them" : "--for is too short; use 10s or more");
        }
        Found policy = find(kubectl);
        RequestExchange exchange =
                new RequestExchange(kubectl, terminal, patience, RequestSlot.RECORD, policy.object());
        if (cancel) {
            exchange.remove(policy.request());
            terminal.out().println(policy.request().isEmpty() ? "there is no recording" : "removed the recording");
            return ExitCode.OK;
        }
        RecordRequest request = resumable(policy)
                ? RecordRequest.parse(policy.request()).orElseThrow()
                : start(exchange, terminal, policy);
        if (!request.isEquivalentTo(policy.request())
                || policy.answer().map(RecordingStatus::getCompletionTime).isEmpty()) {
            RecordingLength.warnings(policy.object().path("spec"), request.duration())
                    .forEach(warning -> terminal.say("warning: " + warning));
        }
        RecordingStatus status = await(exchange, request, any -> true);
        if (status.getCompletionTime() == null) {
            terminal.say("recording until " + status.getEndTime()
                    + "; if you interrupt this command, run it again to resume");
            follow(exchange, terminal, request, status);
            status = await(exchange, request, answer -> answer.getCompletionTime() != null);
        }
        if (status.getError() != null) {
            throw new PluginFailure(ExitCode.NOT_WELL, status.getError());
        }
        RecordingStatus report = status;
        String title = policy.kind() + " " + Kubectl.namespace(policy.object()) + "/" + policy.name();
        output.print(terminal, report, () -> AdviceText.lines(title, report));
        return ExitCode.OK;
    }

    private Found find(Kubectl kubectl) {
        String name = argument.name();
        List<JsonNode> named = argument.find(kubectl);
        if (named.size() > 1) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "a CachePolicy and a RateLimitPolicy are named " + name + "; use cpol/" + name + " or rlim/"
                            + name);
        }
        JsonNode policy = named.getFirst();
        return new Found(Kind.valueOf(policy.path("kind").asText()), policy);
    }

    /** Returns whether the policy has the recording that the user means. A running recording is never replaced. */
    private boolean resumable(Found policy) {
        Optional<Duration> requested = RecordRequest.parse(policy.request()).map(RecordRequest::duration);
        Optional<RecordingStatus> answer = policy.answer();
        if (requested.isEmpty() || answer.map(RecordingStatus::getError).isPresent()) {
            return false;
        }
        if (answer.map(RecordingStatus::getCompletionTime).isPresent()) {
            return duration == null;
        }
        if (duration != null && !duration.equals(requested.get())) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "a recording of " + Durations.format(requested.get())
                            + " is in progress; omit --for to follow it, or" + " stop it with --cancel");
        }
        return true;
    }

    private RecordRequest start(RequestExchange exchange, Terminal terminal, Found policy) {
        if (policy.kind() == Kind.CachePolicy
                && policy.object().at("/spec/caches").isEmpty()) {
            throw new PluginFailure(
                    ExitCode.NOT_WELL,
                    "CachePolicy " + policy.name()
                            + " has no caches, and locks and queues are not recorded; choose a policy with caches or limits");
        }
        if (policy.kind() == Kind.RateLimitPolicy
                && !policy.object().at("/spec/mode").asText().equals("Shadow")) {
            terminal.say("note: rejected clients retry, which distorts a recording; consider spec.mode: Shadow");
        }
        return exchange.submit(
                current -> RecordRequest.of(duration == null ? DEFAULT_DURATION : duration, Instant.now()));
    }

    /** Reports the progress until the recording ends, by the local clock. */
    private static void follow(
            RequestExchange exchange, Terminal terminal, RecordRequest request, RecordingStatus status) {
        Instant end = Instant.parse(status.getEndTime());
        long total = Duration.between(Instant.parse(status.getStartTime()), end).toMillis();
        long left = Duration.between(Instant.now(), end).toMillis();
        while (left > 0
                && exchange.poll(request, current -> answerTo(request.format(), current)
                                .map(RecordingStatus::getCompletionTime))
                        .isEmpty()) {
            terminal.say(Math.max(0, 100 * (total - left) / total) + "% recorded, "
                    + Durations.format(Duration.ofSeconds((left + 999) / 1_000)) + " left");
            if (!Sleep.forMillis(Math.min(left, Math.max(PROGRESS_INTERVAL.toMillis(), total / 100)))) {
                throw new PluginFailure(ExitCode.TIMED_OUT, "interrupted; run the command again to resume");
            }
            left = Duration.between(Instant.now(), end).toMillis();
        }
        terminal.say("waiting for the report");
    }

    private RecordingStatus await(RequestExchange exchange, RecordRequest request, Predicate<RecordingStatus> done) {
        return exchange.await(
                patience,
                request,
                current -> answerTo(request.format(), current).filter(done),
                () -> "the operator has not answered yet; it needs a reachable Redis. To resume,"
                        + " run the command again without --for");
    }

    private static Optional<RecordingStatus> answerTo(String request, JsonNode policy) {
        return Optional.ofNullable(StatusReader.read(policy, PolicyStatus.class).getRecording())
                .filter(status -> request.equals(status.getRequest()));
    }
}
