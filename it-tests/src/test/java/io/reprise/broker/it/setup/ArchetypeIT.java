package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Generates projects outside the checkout, and uses them as their README says. A failed test keeps its folder. */
@Tag("system")
@SuppressWarnings("NullAway.Init") // set by JUnit and by install
class ArchetypeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final String ARTIFACT = "tea-house";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private LocalRepository repository;

    @BeforeEach
    void install() throws IOException {
        repository = new LocalRepository(folder.resolve("repository"));
    }

    @AfterEach
    void uninstall() throws IOException {
        repository.close();
    }

    @Test
    void generatedProjectPassesItsSuite() throws Exception {
        Path project = generate("-DgroupId=org.acme -Dpackage=tea -Dversion=7");

        String output = shell(project).run(LocalRepository.MVN + "verify");

        assertThat(output)
                .contains("org.acme:tea-house", "Building tea-house 7")
                .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0, .* in tea\\.BillingIT");
        assertThat(project.resolve("README.md"))
                .hasContent(Files.readString(Path.of("examples/arquillian/README.md"))
                        .replace("orders-arquillian", ARTIFACT));
    }

    @Test
    void developmentModeRedeploysEachBuildAndKeepsTheRows() throws Exception {
        Path project = generate("-DgroupId=org.acme-corp");
        PageShell shell = shell(project).with(Map.of("REPRISE_ADMIN_PASSWORD", "secret"));
        URI server = URI.create("http://127.0.0.1:" + FreePort.any());
        RepriseClient broker = new RepriseClient(server, "admin", "secret");
        String curl = "curl -fsS " + server + "/" + ARTIFACT + "/invoices";
        Path invoices = project.resolve("src/main/java/org/acme_corp/Invoices.java");
        String source = Files.readString(invoices);

        try (PageShell.Running maven =
                shell.start("exec " + LocalRepository.MVN + "-Pdev -Dreprise.dev.port=" + server.getPort())) {
            awaitOutput(maven, "Deployed tea-house.war");
            shell.run(curl + " -d tea");
            broker.awaitDrained("billing", TIMEOUT);
            assertThat(shell.run(curl)).isEqualTo("tea\n");

            Files.writeString(invoices, source.replace("Billing.DATASOURCE", "\"java:/Missing\""));
            shell.run(LocalRepository.MVN + "package");
            awaitOutput(maven, "tea-house.war can't be deployed");
            Files.writeString(invoices, source.replace("SELECT item", "SELECT UPPER(item) AS item"));
            shell.run(LocalRepository.MVN + "package");
            awaitOutput(maven, "(?s)can't be deployed.*Deployed tea-house.war");
            shell.run(curl + " -d coffee");
            broker.awaitDrained("billing", TIMEOUT);
            assertThat(shell.run(curl)).isEqualTo("COFFEE\nTEA\n");

            List<ProcessHandle> servers = maven.process().descendants().toList();
            maven.process().destroy();
            maven.process().waitFor();
            assertThat(servers).isNotEmpty().noneMatch(ProcessHandle::isAlive);
        }
    }

    private Path generate(String coordinates) throws InterruptedException {
        shell(folder)
                .run(LocalRepository.MVN + "archetype:generate -DarchetypeCatalog=local"
                        + " -DarchetypeGroupId=io.reprise.broker -DarchetypeArtifactId=reprise-archetype"
                        + " -DarchetypeVersion=" + BuildInfo.current().version()
                        + " -DartifactId=" + ARTIFACT + " " + coordinates);
        return folder.resolve(ARTIFACT);
    }

    private PageShell shell(Path directory) {
        return new PageShell(directory).with(repository.environment());
    }

    private static void awaitOutput(PageShell.Running maven, String pattern) {
        await().atMost(TIMEOUT)
                .failFast(() ->
                        assertThat(maven.process().isAlive()).as(maven::output).isTrue())
                .untilAsserted(() -> assertThat(maven.output()).containsPattern(pattern));
    }
}
