package io.reprise.broker.it.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.junit.RepriseTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class ExistingMariaDbTest {
    private final TestSchema theirs = TestSchema.create();

    /** Runs an annotated test, and leaves the clean-up to the end of the process. */
    @RepriseTest
    public static final class TestRun {
        public static void main(String[] arguments) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(TestRun.class))
                                    .build(),
                            results);
            results.getSummary().getFailures().forEach(failure -> System.out.println(failure.getException()));
            System.out.println("used "
                    + BrokerDatabase.embedded(SharedDatabase.newSchema()).url());
            System.exit(results.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
        }

        @Test
        void messageSurvivesARestart(TestBroker broker) {
            broker.createQueue("orders");
            broker.sendToQueue("orders", "1");

            broker.restart();

            broker.assertThatMessage().withBody("1").isQueued();
        }
    }

    @Test
    @NeedsOwnDatabase
    void kitUsesItsOwnDatabaseAndDropsItAtTheEnd() throws Exception {
        theirs.execute("CREATE TABLE invoice (id INT)");

        JavaProcess run = JavaProcess.start(
                List.of("-Dreprise.db.url=" + theirs.jdbcUrl(), "-Dreprise.db.password=" + theirs.password()),
                TestRun.class,
                List.of());

        assertThat(run.exitStatus()).as("%s", run.outputLines()).isZero();
        assertThat(run.outputLines())
                .anyMatch(
                        line -> line.contains("used " + SharedDatabase.server().jdbcUrl("reprise_test_")));
        assertThat(theirs.column("SHOW DATABASES LIKE 'reprise_test%'")).isEmpty();
        assertThat(theirs.column("SHOW TABLES")).containsExactly("invoice");
    }

    @Test
    void refusesToDropADatabaseThatItDidNotCreate() throws SQLException {
        String name = theirs.column("SELECT DATABASE()").get(0);

        assertThatThrownBy(() -> existing(theirs.jdbcUrl()).drop(name)).hasMessageContaining("not dropped");
        assertThat(theirs.column("SHOW DATABASES")).contains(name);
    }

    @Test
    void demonstrationRecognisesTheDatabaseThatItClaimedWhileEmpty() throws SQLException {
        String name = existing(theirs.jdbcUrl()).claimForDemonstration("unused");
        theirs.execute("CREATE TABLE log_entry (id INT)");

        assertThat(existing(theirs.jdbcUrl()).claimForDemonstration("unused")).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({"jdbc:mariadb://localhost/, 3306", "mariadb://LOCALHOST:3307/x, 3307", "mysql://127.0.0.1:1, 1"})
    void findsThePortOfALocalServer(String url, int port) {
        assertThat(existing(url).localPort()).isEqualTo(port);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"mariadb://db.invalid/", "mariadb://localhost,db.invalid/", "mariadb://localhost/?sslMode=trust"
            })
    void refusesToTreatAnotherServerAsLocal(String url) {
        assertThatThrownBy(existing(url)::localPort).hasMessageContaining("on this machine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslMode=trust", "a=1&sslmode=trust", "useSsl=true"})
    void localServerIsReachedWithoutTlsUnlessTheUrlChooses(String options) {
        assertThat(existing("mariadb://localhost/").jdbcUrl("x", "")).endsWith("/x?sslMode=disable");
        assertThat(existing("mariadb://localhost/?" + options).jdbcUrl("x", "")).endsWith("/x?" + options);
    }

    @Test
    void optionsOfTheUrlReplaceTheDefaults() {
        assertThat(existing("mysql://db.invalid:1?b=3&c=4").jdbcUrl("x", "a=1&b=2"))
                .isEqualTo("jdbc:mariadb://db.invalid:1/x?a=1&b=3&c=4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db.invalid", "mariadb://u:secret@db.invalid/", "mariadb://db.invalid/?password=secret"})
    void malformedUrlIsNotRepeated(String url) {
        assertThatThrownBy(() -> existing(url))
                .hasMessageContaining("must be like")
                .hasMessageNotContaining("secret");
    }

    private ExistingMariaDb existing(String url) {
        Properties properties = new Properties();
        properties.setProperty("reprise.db.url", url);
        properties.setProperty("reprise.db.user", theirs.user());
        properties.setProperty("reprise.db.password", theirs.password());
        return ExistingMariaDb.of(properties).orElseThrow();
    }
}
