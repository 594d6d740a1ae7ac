package io.reprise.broker.cli;

import static java.util.stream.Collectors.joining;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference page of the commands from the declarations that {@code --help} prints. */
class CommandsDocumentTest {
    @Test
    void documentIsCurrent() {
        var nowhere = OutputStream.nullOutputStream();
        try (var session = new Session(Map.of(), new Terminal(InputStream.nullInputStream(), nowhere, nowhere, null))) {
            CommandSpec root = Reprise.commands(session).getCommandSpec();
            String index = subcommands(root)
                    .map(command -> "[`" + command.name() + "`](#reprise-" + command.name() + ")")
                    .collect(joining(", "));

            CheckedInDocument.named("reference/commands.md")
                    .assertContentEquals("""
                    # Commands and their options

                    Generated from the commands' declarations; do not edit. `reprise help COMMAND` prints the same. [Command line](../cli.md) shows how to
                    connect, and gives examples, units and exit codes.

                    %s

                    ## Options of all commands
                    %s%s""".formatted(index, table(root), sections(root, "##")));
        }
    }

    private static String sections(CommandSpec parent, String level) {
        return subcommands(parent)
                .map(command -> "\n" + level + " " + command.qualifiedName() + "\n\n"
                        + markdown(command.usageMessage().description()) + "\n" + synopsis(command) + table(command)
                        + sections(command, level + "#"))
                .collect(joining());
    }

    /** An alias is a second key for the same command. */
    private static Stream<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(command -> !command.usageMessage().hidden());
    }

    /** Returns the command with its arguments and required options; empty if it has neither. */
    private static String synopsis(CommandSpec command) {
        String words = Stream.concat(
                        command.positionalParameters().stream().map(parameter -> {
                            String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
                            return parameter.arity().min() == 0 ? "[" + label + "]" : label;
                        }),
                        command.options().stream()
                                .filter(option -> option.required() && option.group() == null)
                                .map(option -> option.longestName() + label(option)))
                .collect(joining(" "));
        return words.isEmpty() ? "" : "\n    " + command.qualifiedName() + " " + words + "\n";
    }

    private static String table(CommandSpec command) {
        List<ArgSpec> arguments = Stream.<ArgSpec>concat(
                        command.positionalParameters().stream().filter(each -> each.description().length > 0),
                        command.options().stream())
                .filter(argument -> !argument.hidden() && !argument.inherited())
                .toList();
        MarkdownTable table = new MarkdownTable("Argument", "Meaning");
        arguments.forEach(argument -> table.row(name(argument), markdown(argument.description())));
        return arguments.isEmpty() ? "" : "\n" + table;
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? "`" + String.join("`, `", option.names()) + label(option) + "`"
                : "`" + argument.paramLabel() + "`";
    }

    private static String label(OptionSpec option) {
        return option.arity().max() == 0 ? "" : " " + option.paramLabel();
    }

    /** The help is plain text, with commands in single quotes. An example in double quotes keeps its own. */
    private static String markdown(String... lines) {
        return String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("(?<!\\w)'([^']+)'(?![\\w\"])", "`$1`");
    }
}
