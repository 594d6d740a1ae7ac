package io.reprise.broker.cli.terminal;

import io.reprise.broker.model.error.DidYouMean;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Proposes the commands or options that a mistyped one may have meant. */
public final class Suggestions {
    private static final int MAX_PROPOSALS = 3;

    private Suggestions() {}

    /** Also proposes a command of another group, such as {@code queue purge} for {@code purge}. */
    public static String of(ParameterException invalid) {
        if (!(invalid instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()) {
            return "";
        }
        String typed = unknown.getUnmatched().get(0);
        CommandSpec command = invalid.getCommandLine().getCommandSpec();
        if (typed.startsWith("-")) {
            return DidYouMean.of(
                    typed.replaceFirst("=.*", ""),
                    command.optionsMap().keySet().stream()
                            .filter(name -> name.startsWith("--"))
                            .toList());
        }
        List<String> elsewhere = command.subcommands().values().stream()
                .flatMap(group -> Stream.ofNullable(group.getSubcommands().get(typed)))
                .map(found -> found.getCommandSpec().qualifiedName())
                .limit(MAX_PROPOSALS)
                .toList();
        return elsewhere.isEmpty()
                ? DidYouMean.of(typed, command.subcommands().keySet())
                : DidYouMean.question(elsewhere);
    }
}
