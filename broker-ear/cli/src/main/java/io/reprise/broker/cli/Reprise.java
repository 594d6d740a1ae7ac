package io.reprise.broker.cli;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.argument.LocalTimes;
import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.client.BeanCommands;
import io.reprise.broker.cli.client.ClientCommands;
import io.reprise.broker.cli.client.TransactionCommands;
import io.reprise.broker.cli.client.WebhookCommands;
import io.reprise.broker.cli.connection.ContextCommands;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.DefinitionCommands;
import io.reprise.broker.cli.endpoint.DeadLetterCommands;
import io.reprise.broker.cli.endpoint.DefaultsCommands;
import io.reprise.broker.cli.endpoint.QueueCommands;
import io.reprise.broker.cli.endpoint.RouteCommand;
import io.reprise.broker.cli.endpoint.TopicEndpointCommands;
import io.reprise.broker.cli.message.EraseCommand;
import io.reprise.broker.cli.message.HistoryCommand;
import io.reprise.broker.cli.message.HistorySettingsCommands;
import io.reprise.broker.cli.message.MessageCommands;
import io.reprise.broker.cli.message.RetentionCommand;
import io.reprise.broker.cli.message.SearchCommand;
import io.reprise.broker.cli.migrate.DrainCommand;
import io.reprise.broker.cli.migrate.MigrateCommands;
import io.reprise.broker.cli.publish.PublishCommand;
import io.reprise.broker.cli.receive.ConsumeCommand;
import io.reprise.broker.cli.receive.SnapshotCommand;
import io.reprise.broker.cli.receive.WatchCommand;
import io.reprise.broker.cli.recovery.BackupCommand;
import io.reprise.broker.cli.recovery.RecoverCommand;
import io.reprise.broker.cli.recovery.RecoveryCommands;
import io.reprise.broker.cli.recovery.RestorePointCommands;
import io.reprise.broker.cli.recovery.ShellCommand;
import io.reprise.broker.cli.replay.LogCommands;
import io.reprise.broker.cli.replay.LogExportCommand;
import io.reprise.broker.cli.replay.ReplayCommands;
import io.reprise.broker.cli.server.ConfigureCommand;
import io.reprise.broker.cli.server.DatasourceCommand;
import io.reprise.broker.cli.server.InstallCommand;
import io.reprise.broker.cli.server.UninstallCommand;
import io.reprise.broker.cli.status.NodesCommand;
import io.reprise.broker.cli.status.StatusCommand;
import io.reprise.broker.cli.status.SupportBundleCommand;
import io.reprise.broker.cli.status.UpgradeCommands;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Suggestions;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.cli.vpn.VpnCommands;
import io.reprise.broker.model.build.BuildInfo;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
        var terminal = new Terminal(
                System.in,
                new FileOutputStream(FileDescriptor.out),
                System.err,
                Optional.ofNullable(System.console()).map(Terminal.User::at).orElse(null));
        System.exit(run(arguments, System.getenv(), terminal));
    }

    /** Runs one command on the given streams, without prompts, and returns its exit code. */
    public static int run(
            String[] arguments, Map<String, String> environment, InputStream in, OutputStream out, OutputStream err) {
        return run(arguments, environment, new Terminal(in, out, err, null));
    }

    static int run(String[] arguments, Map<String, String> environment, Terminal terminal) {
        // The JVM decodes arguments by the locale, and replaces the bytes that it cannot decode.
        if (Stream.of(arguments).anyMatch(argument -> argument.contains("\uFFFD"))) {
            terminal.note(
                    "reprise: An argument is not valid text in this locale. Use UTF-8, for example with LC_ALL=C.UTF-8.");
            return ExitCode.USAGE.value();
        }
        try (var session = new Session(environment, terminal)) {
            String[] line = withHelpAsOption(arguments);
            return commandsFor(session, line[0])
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
                        if (invalid instanceof CommandLine.UnmatchedArgumentException unknown
                                && unknown.getUnmatched().equals(List.of("help"))
                                && !invalid.getCommandLine().getSubcommands().isEmpty()) {
                            invalid.getCommandLine()
                                    .usage(invalid.getCommandLine().getOut());
                            return CommandLine.ExitCode.OK;
                        }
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
                    .execute(line);
        }
    }

    /** Turns {@code help queue create} into {@code queue create --help}. */
    private static String[] withHelpAsOption(String[] arguments) {
        return arguments.length == 0 || arguments[0].equals("help")
                ? Stream.concat(
                                Stream.of(arguments).skip(1).filter(word -> !word.matches("-h|--help")),
                                Stream.of("--help"))
                        .toArray(String[]::new)
                : arguments;
    }

    /** Building every command takes longer than most of them run, so only the one that is named first is built, if there is one. */
    private static CommandLine commandsFor(Session session, String firstArgument) {
        List<Branch> all = branches(session);
        List<Branch> named = all.stream()
                .filter(branch -> branch.name().equals(firstArgument))
                .toList();
        return tree(session, named.isEmpty() ? all : named);
    }

    /** Builds every command. */
    static CommandLine commands(Session session) {
        return tree(session, branches(session));
    }

    private static CommandLine tree(Session session, List<Branch> branches) {
        var root = new CommandLine(new Reprise()).addMixin("options", session);
        branches.forEach(branch -> root.addSubcommand(branch.build()));
        root.addSubcommand(new Completion(root));
        root.getCommandSpec()
                .versionProvider(
                        () -> new String[] {"reprise " + BuildInfo.current().describe()})
                .usageMessage()
                .exitCodeListHeading("Exit codes:%n")
                .exitCodeList(ExitCode.descriptions());
        return root;
    }

    private static List<Branch> branches(Session session) {
        return List.of(
                Branch.of(new StatusCommand(session)),
                Branch.of(new NodesCommand(session)),
                Branch.of(new UpgradeCommands(session)),
                Branch.of(new VpnCommands(session)),
                Branch.of(new QueueCommands(session)),
                Branch.of(new TopicEndpointCommands(session)),
                Branch.of(new DefaultsCommands(session)),
                Branch.of(
                        new MessageCommands(session),
                        new SearchCommand(session),
                        new EraseCommand(session),
                        new HistoryCommand(session)),
                Branch.of(new HistorySettingsCommands(session)),
                Branch.of(new RouteCommand(session)),
                Branch.of(new PublishCommand(session)),
                Branch.of(new ConsumeCommand(session)),
                Branch.of(new WatchCommand(session)),
                Branch.of(new SnapshotCommand(session)),
                Branch.of(new ReplayCommands(session)),
                Branch.of(new RestorePointCommands(session), new BackupCommand(session)),
                Branch.of(new RecoverCommand(session)),
                Branch.of(new RecoveryCommands(session)),
                Branch.of(new LogCommands(session), new LogExportCommand(session)),
                Branch.of(new RetentionCommand(session)),
                Branch.of(new DeadLetterCommands(session)),
                Branch.of(new BeanCommands(session)),
                Branch.of(new WebhookCommands(session)),
                Branch.of(new ClientCommands(session)),
                Branch.of(new TransactionCommands(session)),
                Branch.of(new ContextCommands(session)),
                Branch.of(new DefinitionCommands(session)),
                Branch.of(new SupportBundleCommand(session)),
                Branch.of(new MigrateCommands(session), new DrainCommand(session)),
                Branch.of(
                        new Server(),
                        new InstallCommand(session),
                        new DatasourceCommand(session),
                        new UninstallCommand(session)),
                Branch.of(new ConfigureCommand(session)));
    }

    /** A top-level command, and those of its subcommands that are not its methods. */
    private record Branch(Object command, List<Object> subcommands) {
        static Branch of(Object command, Object... subcommands) {
            return new Branch(command, List.of(subcommands));
        }

        String name() {
            return Objects.requireNonNull(command.getClass().getAnnotation(Command.class))
                    .name();
        }

        CommandLine build() {
            var line = new CommandLine(command);
            subcommands.forEach(line::addSubcommand);
            return line;
        }
    }

    @Command(name = "server", description = "Install Reprise on a WildFly server, configure datasources, or uninstall.")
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
