package io.redtier.kubectl.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.SubjectUsageStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.status.StatusReader;
import io.redtier.kubectl.text.Table;
import io.redtier.kubectl.text.Table.Cell;
import io.redtier.runtime.limit.SubjectUsage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows or resets the usage of one subject. The operator reads Redis, so the user needs no access to it. */
@Command(name = "quota", description = "Shows or resets how much of a rate limit or quota one subject has used.")
final class QuotaCommand extends ClusterCommand {

    @Parameters(
            index = "0",
            paramLabel = "RATELIMITPOLICY",
            converter = PolicyArgument.RateLimitName.class,
            description = "Name of the RateLimitPolicy.")
    private String name;

    @Parameters(index = "1", paramLabel = "LIMIT", description = "Name of the limit.")
    private String limit;

    @Parameters(
            index = "2..*",
            arity = "1..*",
            paramLabel = "SUBJECT",
            description = "The value of each part of the limit's key, such as a user name. Secret parts are hashed"
                    + " before they are sent. With --exact, the subject as topKeys shows it, but unmasked.")
    private List<String> parts;

    @Option(names = "--exact", description = "Take SUBJECT as it is, without escaping or hashing it.")
    private boolean exact;

    @Option(
            names = "--plan",
            paramLabel = "PLAN",
            description = "The subject's plan, which only its requests reveal. Default: the rate of the limit.")
    private String plan;

    @Option(names = "--reset", description = "Set the usage to 0.")
    private boolean reset;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    @Mixin
    private OutputFormat output;

    /**
     * The result.
     *
     * @param used after a reset, the usage before it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Usage(String subject, long used, long limit, long remaining, String resetTime, boolean reset) {}

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode policy = kubectl.get(Kind.RateLimitPolicy, name);
        JsonNode limits = policy.at("/spec/limits");
        if (!limits.has(limit)) {
            List<String> known = new ArrayList<>();
            limits.fieldNames().forEachRemaining(known::add);
            throw Names.unknown("limit '" + limit + "' in RateLimitPolicy " + name, limit, known);
        }
        JsonNode spec = limits.get(limit);
        List<String> plans = spec.at("/plans/rates").findValuesAsText("name");
        if (plan != null && !plans.contains(plan)) {
            throw Names.unknown("plan '" + plan + "' in limit " + limit, plan, plans);
        }
        String subject = subject(spec.path("key"));
        if (parts.stream().anyMatch(part -> part.contains("***"))) {
            terminal.say("warning: SUBJECT looks masked, and a mask names no counter; pass the real value");
        }
        if (reset) {
            consent.require(terminal, "Reset the usage of " + subject + " in the limit " + limit + "?");
        }
        SubjectUsageStatus answer =
                ask(new RequestExchange(kubectl, terminal, patience, RequestSlot.QUOTA, policy), subject);
        if (answer.getError() != null) {
            throw new PluginFailure(ExitCode.NOT_WELL, answer.getError());
        }
        Usage usage = new Usage(
                subject,
                answer.getUsed(),
                answer.getLimit(),
                reset ? answer.getLimit() : Math.max(0, answer.getLimit() - answer.getUsed()),
                answer.getResetTime(),
                reset);
        output.print(terminal, usage, () -> lines(usage));
        if (plan == null && spec.at("/plans").has("from")) {
            terminal.say(
                    "the limit has plans; unless the subject has an override, add --plan to see the subject's rate");
        }
        return ExitCode.OK;
    }

    private String subject(JsonNode key) {
        int expected = exact ? 1 : key.size();
        if (parts.size() != expected || parts.contains("")) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "the limit " + limit + " needs " + expected + " non-empty SUBJECT arguments; pass one for each part"
                            + " of its key, or one with --exact");
        }
        if (exact) {
            return parts.get(0);
        }
        List<String> written = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            boolean header = key.get(i).path("from").asText().equals("Header");
            written.add(SubjectUsage.part(
                    header ? SubjectUsage.headerValue(key.get(i).path("name").asText(), parts.get(i)) : parts.get(i),
                    key.get(i).path("from").asText().equals("ClientIp"),
                    key.get(i).path("secret").asBoolean()));
        }
        return String.join("|", written);
    }

    private SubjectUsageStatus ask(RequestExchange exchange, String subject) {
        return exchange.ask(
                policy -> new QuotaRequest(
                        reset, Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(), limit, plan, subject),
                QuotaCommand::answer,
                () -> reset
                        ? "the operator has not answered yet, and will still reset the usage later; to cancel the reset, run: "
                                + exchange.cancelCommand()
                        : "the operator has not answered yet; see: kubectl redtier explain policy " + name);
    }

    private static Optional<SubjectUsageStatus> answer(QuotaRequest request, JsonNode policy) {
        return Optional.ofNullable(StatusReader.read(policy, PolicyStatus.class).getSubjectUsage())
                .filter(usage -> request.format().equals(usage.getRequest()));
    }

    private static List<String> lines(Usage usage) {
        Table table = new Table();
        table.row(Cell.of("subject"), Cell.of(usage.subject()));
        table.row(
                Cell.of("used"),
                Cell.of(
                        usage.reset()
                                ? "0 of " + usage.limit() + " (reset from " + usage.used() + ")"
                                : usage.used() + " of " + usage.limit()));
        table.row(Cell.of("remaining"), Cell.of(Long.toString(usage.remaining())));
        if (usage.resetTime() != null) {
            table.row(Cell.of("resets at"), Cell.of(usage.resetTime()));
        }
        return table.lines();
    }
}
