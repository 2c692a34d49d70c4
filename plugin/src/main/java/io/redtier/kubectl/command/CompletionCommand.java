package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.kube.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Answers kubectl when somebody presses Tab: a line for each word that may follow, and at the end a number for how the
 * shell is to take them, as programs made with Cobra do.
 */
@Command(name = "__complete", hidden = true)
final class CompletionCommand implements Callable<Integer> {

    /** No names of files. */
    private static final String DIRECTIVE = ":4";

    /** The shell completes names of files. */
    private static final String FILE_DIRECTIVE = ":0";

    private static final List<String> FILE_OPTIONS = List.of("-f", "--filename");
    /** A shell that hangs is worse than one without names. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Map<String, Kind> NAMED = Map.ofEntries(
            Map.entry("status", Kind.RedisCluster),
            Map.entry("slowlog", Kind.RedisCluster),
            Map.entry("cli", Kind.RedisCluster),
            Map.entry("backup", Kind.RedisCluster),
            Map.entry("failover", Kind.RedisCluster),
            Map.entry("promote", Kind.RedisCluster),
            Map.entry("restart", Kind.RedisCluster),
            Map.entry("approve", Kind.RedisCluster),
            Map.entry("purge", Kind.CachePolicy),
            Map.entry("quota", Kind.RateLimitPolicy),
            Map.entry("gateway", Kind.RateLimitPolicy));

    @Parameters(arity = "0..*")
    private List<String> words = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Terminal terminal = RedtierCommand.terminal(spec);
        if (words.isEmpty()) {
            words = List.of("");
        }
        String begun = words.get(words.size() - 1);
        if (words.size() > 1 && FILE_OPTIONS.contains(words.get(words.size() - 2))) {
            terminal.out().println(FILE_DIRECTIVE);
            return ExitCode.OK;
        }
        Stream.concat(words(begun).stream(), names(begun).stream()).distinct().forEach(terminal.out()::println);
        terminal.out().println(DIRECTIVE);
        return ExitCode.OK;
    }

    /** Commands, options and their values. */
    private List<String> words(String begun) {
        List<CharSequence> endings = new ArrayList<>();
        AutoComplete.complete(
                spec.root(), words.toArray(new String[0]), words.size() - 1, begun.length(), begun.length(), endings);
        return endings.stream()
                .map(ending -> begun + ending)
                .filter(word -> !word.startsWith("__"))
                .toList();
    }

    /** Names of what the command is about, for its first parameter. */
    private List<String> names(String begun) {
        List<Kind> kinds = words.get(0).equals("advise")
                ? List.of(Kind.CachePolicy, Kind.RateLimitPolicy)
                : Stream.ofNullable(NAMED.get(words.get(0))).toList();
        if (kinds.isEmpty()
                || words.size() < 2
                || begun.startsWith("-")
                || isGiven()
                || words.get(words.size() - 2).equals("--for")) {
            return List.of();
        }
        Target target = new Target(
                Optional.ofNullable(option("--kubeconfig")).map(Path::of).orElse(null),
                option("--context"),
                option("-n", "--namespace"),
                false,
                PATIENCE);
        try {
            return kinds.stream()
                    .flatMap(kind -> new Kubectl(target).list(kind.resource()).stream())
                    .map(Kubectl::name)
                    .filter(name -> name.startsWith(begun))
                    .toList();
        } catch (PluginFailure e) {
            return List.of();
        }
    }

    /** Whether the word before is no option; one with a value is followed by that. */
    private boolean isGiven() {
        return words.size() > 2
                && !words.get(words.size() - 2).startsWith("-")
                && !words.get(words.size() - 3).startsWith("-");
    }

    private String option(String... names) {
        for (int i = 1; i < words.size() - 1; i++) {
            if (List.of(names).contains(words.get(i - 1))) {
                return words.get(i);
            }
        }
        return null;
    }
}
