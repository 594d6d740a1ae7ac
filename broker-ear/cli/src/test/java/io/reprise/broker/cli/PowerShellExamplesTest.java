package io.reprise.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's commands for PowerShell, whose arguments pass through {@code cmd.exe}. Neither shell runs here. */
class PowerShellExamplesTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern BLOCK = Pattern.compile("(?is)```(?:powershell|pwsh|ps1)\\R(.*?)```");
    private static final String PREFIX = "reprise --% ";

    /** Single quotes would reach the command, and a percent sign starts a variable even in double quotes. */
    private static final String SAFE_ARGUMENTS = "([^\"'<>|&^%]|\"[^\"%]*\")+";

    @RegisterExtension
    final MockBroker broker = new MockBroker();

    @Test
    void specialCharactersAreProtectedFromBothShells() throws IOException {
        List<String> commands = new ArrayList<>();
        try (Stream<Path> files = Files.walk(DOCS)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                commands.addAll(commandsOn(page));
            }
        }

        assertThat(commands).isNotEmpty().allMatch(command -> command.matches(PREFIX + SAFE_ARGUMENTS));
    }

    @Test
    void thePrintedArgumentsSubscribeToTheWholeFilter() throws IOException {
        broker.answerSemp("config/msgVpns/default/queues/orders/subscriptions", "{}");

        for (String command : commandsOn(DOCS.resolve("cli.md"))) {
            broker.run(0, command.substring(PREFIX.length()).replace("\"", ""));
        }

        assertThat(broker.requests())
                .singleElement()
                .satisfies(request -> assertThat(request.uri().getPath()).endsWith("/subscriptions/orders/>"));
    }

    private static List<String> commandsOn(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(String::strip)
                .filter(line -> line.contains("reprise"))
                .toList();
    }
}
