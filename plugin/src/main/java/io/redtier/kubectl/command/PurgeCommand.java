package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.crds.conditions.PolicyConditions.CachesNotEmptied;
import io.redtier.crds.policy.EmptiedStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.status.StatusReader;
import io.redtier.kubectl.text.SafeText;
import io.redtier.runtime.contract.TagNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Empties caches. */
@Command(
        name = "purge",
        description = "Purges one or all caches of a CachePolicy, or the values with a tag. After one second, no"
                + " client receives a value that was cached before the purge.")
final class PurgeCommand extends ClusterCommand {

    private static final int MAX_TAGS = 100;
    private static final List<String> NOT_IN_EFFECT =
            List.of(CachesNotEmptied.UNKNOWN_CACHE.name(), CachesNotEmptied.TAGS_NOT_ENABLED.name());

    @Parameters(
            index = "0",
            paramLabel = "CACHEPOLICY",
            converter = PolicyArgument.CacheName.class,
            description = "Name of the CachePolicy.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "CACHE",
            description = "Name of the cache. Default: all caches of the policy.")
    private String cache;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            split = ",",
            description = "Purge only the values with this tag, in all caches of the policy. Can be repeated.")
    private List<String> tags;

    @Mixin
    private Consent consent;

    @Mixin
    private Patience patience;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        JsonNode policy = kubectl.get(Kind.CachePolicy, name);
        List<String> caches = new ArrayList<>();
        policy.at("/spec/caches").fieldNames().forEachRemaining(caches::add);
        if (cache != null && !caches.contains(cache)) {
            throw Names.unknown("cache '" + cache + "' in CachePolicy " + name, cache, caches);
        }
        String what =
                tags != null ? checkedTags(policy) : cache == null ? "all caches of " + name : "the cache " + cache;
        consent.require(
                terminal, "Purge " + what + "? " + (tags == null ? "All" : "These") + " values will be loaded again.");
        // A condition that exists already is about an earlier request.
        AtomicBoolean wasTroubled = new AtomicBoolean();
        RequestExchange exchange = new RequestExchange(kubectl, terminal, patience, RequestSlot.PURGE, policy);
        List<String> emptied = exchange.ask(
                current -> {
                    wasTroubled.set(trouble(current).isPresent());
                    return request(Instant.now());
                },
                (request, current) -> emptied(exchange, current, request.format(), wasTroubled.get()),
                () -> "the purge of " + what + " has not completed yet; see: kubectl redtier explain policy " + name);
        terminal.out().println("purged: " + (tags == null ? "" : tagList() + " in ") + String.join(", ", emptied));
        return ExitCode.OK;
    }

    private PurgeRequest request(Instant now) {
        if (tags != null) {
            return PurgeRequest.ofTags(tags, now);
        }
        return cache == null ? PurgeRequest.ofAll(now) : PurgeRequest.ofCache(cache, now);
    }

    /** Returns a description of the values to purge. */
    private String checkedTags(JsonNode policy) {
        if (cache != null) {
            throw new PluginFailure(
                    ExitCode.USAGE, "a tag applies to all caches of a policy; omit the cache '" + cache + "'");
        }
        if (tags.isEmpty() || tags.size() > MAX_TAGS) {
            throw new PluginFailure(ExitCode.USAGE, "--tag takes 1 to " + MAX_TAGS + " tags, not " + tags.size());
        }
        tags.stream().flatMap(tag -> TagNames.problem(tag).stream()).findFirst().ifPresent(problem -> {
            throw new PluginFailure(ExitCode.USAGE, "invalid --tag: " + problem);
        });
        if (!RequestSlot.enablesTags(policy)) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "no cache of CachePolicy " + name + " enables tags; omit --tag to purge whole caches");
        }
        return "the values of " + name + " with " + tagList();
    }

    private String tagList() {
        return (tags.size() == 1 ? "tag " : "tags ") + SafeText.of(String.join(", ", tags));
    }

    private Optional<List<String>> emptied(
            RequestExchange exchange, JsonNode policy, String request, boolean wasTroubled) {
        Optional<List<String>> done = Optional.ofNullable(
                        StatusReader.read(policy, PolicyStatus.class).getEmptied())
                .filter(emptied -> request.equals(emptied.getRequest()))
                .map(EmptiedStatus::getCaches);
        if (done.isEmpty() && !wasTroubled) {
            trouble(policy).ifPresent(why -> {
                if (NOT_IN_EFFECT.contains(why.getReason())) {
                    // The request would block the purges of the caches that are in effect.
                    exchange.remove(request);
                    throw new PluginFailure(
                            ExitCode.NOT_WELL,
                            "the purge was canceled, because the cache or its tags are not in effect; see: kubectl"
                                    + " redtier explain policy " + name);
                }
                throw new PluginFailure(ExitCode.NOT_WELL, why.getMessage());
            });
        }
        return done;
    }

    private static Optional<Condition> trouble(JsonNode policy) {
        return CachesNotEmptied.TYPE
                .findIn(StatusReader.read(policy, PolicyStatus.class).getConditions())
                .filter(condition -> !CachesNotEmptied.RECOVERY_PURGE_FAILED.matches(condition));
    }
}
