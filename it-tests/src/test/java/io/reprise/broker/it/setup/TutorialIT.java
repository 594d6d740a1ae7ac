package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.ManualPage.Block;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.manual.ShownOutput;
import io.reprise.broker.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/tutorial.md and the README of the example EAR outside the checkout: saves a page's files, runs its commands and compares their output with the page's. */
@Tag("system")
class TutorialIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** These commands only read, so they are repeated until the bean has caught up. */
    private static final Pattern QUERY =
            Pattern.compile("mariadb \\w+ -Be 'SELECT .*|reprise (dead list|replay status) .*");

    private final StringBuilder exports = new StringBuilder();
    private PageShell.@Nullable Running secondTerminal;

    @TempDir
    Path folder = Path.of("");

    @Test
    void everyStepGivesTheOutputOnThePage() throws Exception {
        follow("tutorial.md", "mermaid");
    }

    @Test
    void theEarOfTheArchiveIsBuiltAndRunAsItsPageSays() throws Exception {
        follow(ManualPage.EAR_EXAMPLE, "java");
    }

    /** @param illustrations the language of the blocks that the reader neither saves nor runs */
    private void follow(String page, String illustrations) throws Exception {
        Path project = Files.createDirectory(folder.resolve("project"));
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                LocalRepository repository = new LocalRepository(folder.resolve("repository"))) {
            PageShell shell = shellWithPrerequisites(project, database).with(repository.environment());

            for (Block block : ManualPage.named(page).blocks()) {
                if (!block.file().isEmpty()) {
                    Files.writeString(project.resolve(block.file()), block.code());
                } else if (!block.language().equals(illustrations)) {
                    assertThat(block.language()).as(block.code()).isEqualTo("sh");
                    run(shell, onThisMachine(block.code(), database), block.output());
                }
            }

            await("WildFly's exit")
                    .atMost(LIMIT)
                    .until(() ->
                            secondTerminal != null && !secondTerminal.process().isAlive());
        } finally {
            if (secondTerminal != null) {
                secondTerminal.close();
            }
        }
    }

    private PageShell shellWithPrerequisites(Path project, EmbeddedMariaDb database) throws IOException {
        return new PageShell(project)
                .withDatabase(database)
                .withLongConnectTimeout()
                .withPrograms(new UnpackedArchive(folder).folder())
                .with(Map.of(
                        "JBOSS_HOME",
                        "",
                        "JAVA_OPTS",
                        String.join(" ", JavaProcess.serverOptions()) + " -Djava.net.preferIPv4Stack=true"));
    }

    /** Replaces the default addresses and the archive's folder with the test's own. */
    private String onThisMachine(String commands, EmbeddedMariaDb database) {
        String controller = " --controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT;
        return commands.replace("localhost:3306", "127.0.0.1:" + database.port())
                .replace("~/reprise-archive", folder.toString())
                .replace("@localhost", "@127.0.0.1")
                .replace("http://localhost:8080", ShippedServer.HTTP_URI.toString())
                .replace(
                        "standalone.sh",
                        "standalone.sh -Djboss.socket.binding.port-offset=" + ShippedServer.PORT_OFFSET)
                .replace("server install", "server install" + controller)
                .replace("server datasource", "server datasource" + controller)
                .replace("jboss-cli.sh", "jboss-cli.sh" + controller)
                .replace("mvn ", LocalRepository.MVN);
    }

    private void run(PageShell shell, String commands, String expected) throws InterruptedException {
        if (commands.contains("standalone.sh")) {
            PageShell.Running server = shell.start(commands);
            secondTerminal = server;
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(server.output()).contains("WFLYSRV0025"));
        } else if (commands.lines().allMatch(QUERY.asMatchPredicate())) {
            await().atMost(Duration.ofSeconds(30))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertOutput(shell, commands, expected));
        } else {
            assertOutput(shell, commands, expected);
            commands.lines()
                    .filter(line -> line.startsWith("export "))
                    .forEach(line -> exports.append(line).append('\n'));
        }
    }

    private void assertOutput(PageShell shell, String commands, String expected) throws InterruptedException {
        String output = shell.run(exports + commands).replaceAll("(?m)^(NOTE: )?Picked up \\w+_OPTIONS.*", "");
        if (!expected.isEmpty()) {
            new ShownOutput(expected).assertMatches(output, commands);
        }
    }
}
