package io.reprise.broker.it.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the daily loop of docs/testing.md on copies of the example projects. */
@Tag("system")
@SuppressWarnings("NullAway.Init") // set by copy
class DailyLoopIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final ManualPage PAGE = ManualPage.named("testing.md");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private Path project;
    private LocalRepository repository;

    private PageShell copy(String example) throws IOException {
        project = folder.resolve(example);
        FileTree.copy(Path.of("examples", example), project);
        FileTree.delete(project.resolve("target"));
        repository = new LocalRepository(folder.resolve("repository"));
        return new PageShell(project).with(repository.environment()).with(ExampleProjectsIT.FASTER_STARTS);
    }

    @AfterEach
    void stopTheKeptServer() throws IOException {
        Files.deleteIfExists(project.resolve("target/reprise-kept-server/server.properties"));
        repository.close();
    }

    @Test
    void keptServerIsReusedUntilItIsChangedOrIdle() throws Exception {
        PageShell shell = copy("arquillian");
        // Without the drop, the second run passes only if the kit has emptied the default datasource.
        edit("src/main/resources/META-INF/persistence.xml", "drop-and-create", "create");
        int debugPort = FreePort.any();
        String verify = PAGE.commands("jdwp").strip().replace("8787", Integer.toString(debugPort));

        assertThat(shell.run(verify + " -Dit.test=ShopIT,BillingIT")).contains("none is running");
        assertThat(shell.run(verify + " -Dit.test=ShopClientIT,BillingIT")).contains("reusing the kept server");
        assertThat(FreePort.isFree(debugPort)).isFalse();
        assertThat(servers()).hasSize(1);

        Files.writeString(
                servers().get(0).resolve("configuration/standalone-full.xml"), "\n", StandardOpenOption.APPEND);
        String oneTest = verify + " -Dit.test=MistypedBeanIT";
        assertThat(shell.run(oneTest)).contains("left a deployment or another change");
        assertThat(shell.run(oneTest + " -Dreprise.test.idleSeconds=1")).contains("a setting has changed");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(servers())
                        .hasSize(3)
                        .allSatisfy(server -> assertThat(server.toFile().list()).containsExactly("log")));
        assertThat(FreePort.isFree(debugPort)).isTrue();
    }

    @Test
    void devProfileStartsTheShopAndRedeploysAnEdit() throws Exception {
        PageShell shell = copy("provisioned");
        URI server = URI.create("http://127.0.0.1:" + FreePort.any());
        String ports =
                " -Dwildfly.port=%1$d -Dwildfly.debug.port=%2$d '-Dwildfly.javaOpts=-Djboss.management.http.port=%1$d -Djboss.http.port=%3$d'"
                        .formatted(FreePort.any(), FreePort.any(), server.getPort());
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary()) {
            shell.withDatabase(database)
                    .run("mariadb < src/main/database/accounts.sql; mariadb shop < src/main/database/tables.sql");
            shell.with(Map.of(
                            "REPRISE_DB_URL",
                            database.jdbcUrl(),
                            "REPRISE_DB_USER",
                            "broker",
                            "REPRISE_DB_PASSWORD",
                            "change-me"))
                    .with(Map.of("SHOP_DB_URL", database.jdbcUrl("shop"), "SHOP_DB_PASSWORD", "change-me-too"));
            try (PageShell.Running maven = shell.start(PAGE.commands("-Pdev").strip() + ports)) {
                awaitSales(maven, server);
                RepriseClient broker = new RepriseClient(server, "admin", "secret");
                broker.awaitReady(TIMEOUT);
                broker.publish("orders/web", "tea");
                awaitSales(maven, server, "tea");

                edit("src/main/java/com/example/shop/SalesServlet.java", "s.item", "UPPER(s.item)");

                awaitSales(maven, server, "TEA");
                broker.publish("orders/web", "milk");
                awaitSales(maven, server, "MILK", "TEA");
            }
        }
    }

    private static void awaitSales(PageShell.Running maven, URI server, String... expected) {
        await().atMost(TIMEOUT)
                .failFast(() ->
                        assertThat(maven.process().isAlive()).as(maven::output).isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    try (InputStream page =
                            server.resolve("/shop/sales").toURL().openStream()) {
                        assertThat(new String(page.readAllBytes(), UTF_8).lines())
                                .containsExactly(expected);
                    }
                });
    }

    private void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(project.resolve(file));
        assertThat(text).contains(from);
        Files.writeString(project.resolve(file), text.replace(from, to));
    }

    private List<Path> servers() throws IOException {
        try (Stream<Path> files = Files.list(project.resolve("target"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("reprise-server-"))
                    .toList();
        }
    }
}
