package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands together. */
@Command(
        name = "kubectl redtier",
        description = "Inspects and manages RedisClusters, CachePolicies and RateLimitPolicies.")
public final class RedtierCommand {

    private static final List<Class<?>> COMMANDS = List.of(
            StatusCommand.class,
            ExplainCommand.class,
            CheckCommand.class,
            RenderCommand.class,
            TopCommand.class,
            AdviseCommand.class,
            SlowlogCommand.class,
            CliCommand.class,
            BackupCommand.class,
            FailoverCommand.class,
            PromoteCommand.class,
            RestartCommand.class,
            ApproveCommand.class,
            PurgeCommand.class,
            QuotaCommand.class,
            QueueCommand.class,
            GatewayCommand.class,
            ReportCommand.class);

    private final Terminal terminal;

    private RedtierCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Runs one command; {@return its exit code, one of {@link ExitCode}} */
    public static int run(Terminal terminal, String... arguments) {
        // picocli would replace a Redis argument such as @admin with the content of that file.
        boolean isCli = arguments.length > 0 && arguments[0].equals(CliCommand.NAME);
        return commandLine(terminal, arguments.length == 0 ? "" : arguments[0])
                .setExpandAtFiles(!isCli)
                .execute(arguments.length == 0 ? new String[] {"--help"} : arguments);
    }

    /** Reading the options of all commands takes long, so a known command is prepared alone. */
    private static CommandLine commandLine(Terminal terminal, String name) {
        CommandLine commands = new CommandLine(new RedtierCommand(terminal));
        COMMANDS.stream()
                .filter(type -> type.getAnnotation(Command.class).name().equals(name))
                .findFirst()
                .map(List::<Class<?>>of)
                .orElse(COMMANDS)
                .forEach(commands::addSubcommand);
        commands.addSubcommand(CompletionCommand.class);
        addHelp(commands);
        return commands.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setColorScheme(
                        CommandLine.Help.defaultColorScheme(terminal.style().colours() ? Ansi.ON : Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, result) -> {
                    terminal.say("error: " + text(failure));
                    return failure instanceof PluginFailure known ? known.exitCode() : ExitCode.FAILED;
                })
                .setParameterExceptionHandler((failure, arguments) -> {
                    terminal.say("error: " + text(failure));
                    return ExitCode.USAGE;
                });
    }

    private static void addHelp(CommandLine command) {
        command.getCommandSpec()
                .addOption(CommandLine.Model.OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
        command.getSubcommands().values().forEach(RedtierCommand::addHelp);
    }

    private static String text(Exception failure) {
        return failure instanceof PluginFailure
                ? failure.getMessage()
                : failure.getClass().getSimpleName() + ": " + failure.getMessage();
    }

    private static String text(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        List<String> suggestions =
                failure instanceof UnmatchedArgumentException unmatched ? unmatched.getSuggestions() : List.of();
        return failure.getMessage().lines().findFirst().orElse("")
                + (suggestions.isEmpty() ? "" : "; did you mean '" + suggestions.get(0) + "'?")
                + "; see: " + command.getCommandSpec().qualifiedName() + " --help";
    }

    static Terminal terminal(CommandSpec command) {
        return ((RedtierCommand) command.root().userObject()).terminal;
    }
}
