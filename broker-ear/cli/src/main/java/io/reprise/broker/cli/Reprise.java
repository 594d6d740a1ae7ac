package io.reprise.broker.cli;

import io.reprise.broker.model.build.BuildInfo;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point: builds the command tree, and turns failures into one line and an exit code. */
@Command(name = "reprise", description = "Manage a Reprise broker, and send and receive messages.")
public final class Reprise {
    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print this command's version and commit.")
    boolean version;

    private Reprise() {}

    public static void main(String[] arguments) {
        // System.out would hide write errors, and consume must not acknowledge what it could not write.
        var terminal = new Terminal(System.in, new FileOutputStream(FileDescriptor.out), System.err, System.console());
        System.exit(run(arguments, System.getenv(), terminal));
    }

    /** Runs one command on the given streams, without prompts, and returns its exit code. */
    public static int run(
            String[] arguments, Map<String, String> environment, InputStream in, OutputStream out, OutputStream err) {
        return run(arguments, environment, new Terminal(in, out, err, null));
    }

    private static int run(String[] arguments, Map<String, String> environment, Terminal terminal) {
        // The JVM decodes arguments by the locale, and replaces the bytes that it cannot decode.
        if (Stream.of(arguments).anyMatch(argument -> argument.contains("\uFFFD"))) {
            terminal.note(
                    "reprise: An argument is not valid text in this locale. Use UTF-8, for example with LC_ALL=C.UTF-8.");
            return ExitCode.USAGE.value();
        }
        try (var session = new Session(environment, terminal)) {
            return commands(session)
                    .setExpandAtFiles(false)
                    .setUsageHelpWidth(100)
                    .registerConverter(Duration.class, Durations::parse)
                    .registerConverter(ShellCommand.class, ShellCommand::new)
                    .registerConverter(LogPosition.class, LogPosition::parse)
                    .setExecutionStrategy(parsed -> {
                        LocalTimes.explain(parsed, terminal);
                        return new CommandLine.RunLast().execute(parsed);
                    })
                    .setOut(terminal.helpWriter())
                    .setParameterExceptionHandler((invalid, unused) -> {
                        terminal.note("reprise: %s.%s See '%s --help'."
                                .formatted(
                                        invalid.getMessage(),
                                        Suggestions.of(invalid),
                                        invalid.getCommandLine()
                                                .getCommandSpec()
                                                .qualifiedName()));
                        return ExitCode.USAGE.value();
                    })
                    .setExecutionExceptionHandler((thrown, command, parsed) -> {
                        if (!(thrown instanceof CommandFailure failure)) {
                            throw thrown;
                        }
                        // A reader such as head closes the pipe on purpose.
                        if (!"Cannot write the output: Broken pipe".equals(failure.getMessage())) {
                            terminal.note("reprise: " + failure.getMessage());
                        }
                        return failure.exitCode().value();
                    })
                    .execute(arguments.length == 0 ? new String[] {"--help"} : arguments);
        }
    }

    private static CommandLine commands(Session session) {
        var root = new CommandLine(new Reprise()).addMixin("options", session);
        root.addSubcommand(new StatusCommand(session))
                .addSubcommand(new NodesCommand(session))
                .addSubcommand(new UpgradeCommands(session))
                .addSubcommand(new QueueCommands(session))
                .addSubcommand(new TopicEndpointCommands(session))
                .addSubcommand(new CommandLine(new MessageCommands(session))
                        .addSubcommand(new SearchCommand(session))
                        .addSubcommand(new EraseCommand(session))
                        .addSubcommand(new HistoryCommand(session)))
                .addSubcommand(new HistorySettingsCommands(session))
                .addSubcommand(new RouteCommand(session))
                .addSubcommand(new PublishCommand(session))
                .addSubcommand(new ConsumeCommand(session))
                .addSubcommand(new WatchCommand(session))
                .addSubcommand(new SnapshotCommand(session))
                .addSubcommand(new ReplayCommands(session))
                .addSubcommand(
                        new CommandLine(new RestorePointCommands(session)).addSubcommand(new BackupCommand(session)))
                .addSubcommand(new RecoverCommand(session))
                .addSubcommand(new CommandLine(new LogCommands(session)).addSubcommand(new LogExportCommand(session)))
                .addSubcommand(new RetentionCommand(session))
                .addSubcommand(new DeadLetterCommands(session))
                .addSubcommand(new BeanCommands(session))
                .addSubcommand(new WebhookCommands(session))
                .addSubcommand(new ClientCommands(session))
                .addSubcommand(new TransactionCommands(session))
                .addSubcommand(new ContextCommands(session))
                .addSubcommand(new DefinitionCommands(session))
                .addSubcommand(new SupportBundleCommand(session))
                .addSubcommand(new CommandLine(new MigrateCommands(session)).addSubcommand(new DrainCommand(session)))
                .addSubcommand(new CommandLine(new Server())
                        .addSubcommand(new InstallCommand(session))
                        .addSubcommand(new UninstallCommand(session)))
                .addSubcommand(new ConfigureCommand(session))
                .addSubcommand(new Completion(root));
        root.getCommandSpec()
                .versionProvider(
                        () -> new String[] {"reprise " + BuildInfo.current().describe()})
                .usageMessage()
                .exitCodeListHeading("Exit codes:%n")
                .exitCodeList(ExitCode.descriptions());
        return root;
    }

    @Command(name = "server", description = "Install Reprise on a WildFly server, or remove it.")
    private record Server() {}

    @Command(
            name = "completion",
            description = "Print a completion script for bash or zsh: source <(reprise completion)")
    private record Completion(CommandLine root) implements Runnable {
        @Override
        public void run() {
            root.getOut().println(AutoComplete.bash("reprise", root));
        }
    }
}
