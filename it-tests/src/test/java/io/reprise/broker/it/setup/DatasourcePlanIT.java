package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code reprise server datasource} plans and refuses. This WildFly's CLI cannot run, so any attempt at a change fails the test. */
@NeedsOwnDatabase
class DatasourcePlanIT {
    private static final TestSchema SCHEMA = TestSchema.create();

    @TempDir
    Path wildFly = Path.of("");

    @BeforeEach
    void writeConfiguration() throws IOException, SQLException {
        SCHEMA.execute("GRANT SELECT ON * TO planner IDENTIFIED BY 'planned'");
        Files.createFile(Files.createDirectory(wildFly.resolve("bin")).resolve("jboss-cli.sh"));
        Path folder = Files.createDirectories(wildFly.resolve("standalone/configuration"));
        Files.writeString(folder.resolve("standalone-full.xml"), """
                <server>
                  <system-properties><property name="reprise.sharedDataSource" value="java:/Own"/></system-properties>
                  <datasource pool-name="RepriseDS"><connection-url>jdbc:mariadb://localhost/broker</connection-url></datasource>
                  <datasource pool-name="Own" jndi-name="java:/Own">
                    <connection-url>%s?socketTimeout=9000&amp;tcpKeepAlive=true</connection-url>
                    <new-connection-sql>SET time_zone = '+00:00'</new-connection-sql>
                    <pool><max-pool-size>7</max-pool-size></pool>
                    <security><user-name>planner</user-name><password>planned</password></security>
                    <validation>
                      <valid-connection-checker class-name="shop.Checker"/>
                      <validate-on-match>true</validate-on-match>
                      <exception-sorter class-name="shop.Sorter"/>
                    </validation>
                  </datasource>
                  <xa-datasource pool-name="Hidden" jndi-name="java:/Hidden">
                    <xa-datasource-property name="URL">${env.URL}</xa-datasource-property>
                    <security user-name="planner"><credential-reference store="secrets" alias="shop"/></security>
                    <recovery no-recovery="true"/>
                  </xa-datasource>
                  <datasource pool-name="ExampleDS"><connection-url>jdbc:h2:mem:test</connection-url></datasource>
                  <datasource pool-name="HiddenUser">
                    <connection-url>%1$s</connection-url>
                    <security user-name="${env.USER}" password="earlier"/>
                  </datasource>
                  <datasource pool-name="HiddenPassword">
                    <connection-url>%1$s</connection-url>
                    <security user-name="earlier" password="${env.PASSWORD}"/>
                  </datasource>
                  <datasource pool-name="Off" enabled="false"/>
                  <datasource pool-name="Local" jta="false"/>
                  <datasource name="Agroal" jndi-name="java:/Agroal"/>
                </server>
                """.formatted(SCHEMA.jdbcUrl()));
    }

    @Test
    void operatorsOwnSettingsStay() {
        assertThat(run("", "Own --dry-run --pool-size 7 --db-url URL?socketTimeout=9000")
                        .ok())
                .contains(
                        "your new-connection-sql stays",
                        "your valid-connection-checker-class-name stays",
                        "needs no change");
        assertThat(run("", "Own --dry-run --pool-size 45").ok())
                .containsOnlyOnce("would")
                .contains("45 connections");
    }

    @Test
    void valuesThatOnlyTheServerResolvesServeOnlyTheCheck() {
        assertThat(run("", "Hidden --db-url URL").failed(2)).contains("REPRISE_DATASOURCE_PASSWORD");
        assertThat(run("planned", "Hidden --dry-run --db-url URL").ok())
                .contains(
                        "keeps its URL", "keeps its password", "keeps no-recovery=true", "would check each connection")
                .doesNotContain("would change");
    }

    @Test
    void privilegedUserIsReported() {
        String url = SCHEMA.jdbcUrl().replace("jdbc:mariadb", "MariaDB") + "/";

        assertThat(run(SCHEMA.password(), "New --dry-run --db-user " + SCHEMA.user() + " --db-url " + url)
                        .ok())
                .contains("READ_ONLY ADMIN", "would add java:jboss/datasources/New for XA");
        assertThat(run("", "Own --dry-run").ok()).doesNotContain("READ_ONLY ADMIN");
    }

    @Test
    void secondDatasourceForAllBeansIsRefused() {
        assertThat(run(SCHEMA.password(), "New --shared-by-all --db-url URL --db-user " + SCHEMA.user())
                        .failed(1))
                .contains("already share their transactions with java:/Own");
    }

    @Test
    void failedConnectionChangesNothing() {
        assertThat(run("mistyped", "Own").failed(3)).contains("Access denied").doesNotContain("mistyped");
        assertThat(run("", "Own --db-url jdbc:mariadb://127.0.0.1:" + FreePort.any() + "/shop")
                        .failed(4))
                .contains("Cannot use");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java:/Own                                              | 2 | not the JNDI name
            RepriseDS                                              | 2 | own datasource
            own                                                    | 2 | has no datasource own, only
            New --db-url URL                                       | 2 | --db-user
            New --db-url URL?password=planned                      | 2 | must not contain credentials
            New --db-url jdbc:mariadb://localhost                  | 2 | name a server and a database
            New --db-url postgres://localhost/shop --db-user shop  | 2 | --driver
            New --db-url URL --db-user planner --driver absent.jar | 2 | absent.jar does not exist
            New --db-url URLx --db-user planner                    | 3 | Access denied
            New --db-url URL --db-user planner --shared            | 3 | GRANT EXECUTE ON `broker`.* TO 'planner'@'%';
            New --jndi-name jdbc/Shop                              | 2 | java:/Shop
            New --jndi-name java:/Agroal                           | 1 | Agroal already has
            New --pool-size 0                                      | 2 | not a number from 1
            Own --jndi-name java:/Other                            | 1 | has the JNDI name java:/Own
            Own --db-url jdbc:postgresql://localhost/shop          | 1 | uses MariaDB Connector/J
            Hidden                                                 | 2 | Give --db-url for the check
            HiddenUser --db-user planner                           | 1 | Cannot change the password
            HiddenPassword --db-user planner                       | 1 | Cannot change the user
            HiddenUser --db-user planner --db-url URL?a=b          | 1 | Cannot change the URL
            ExampleDS                                              | 1 | by hand
            Agroal                                                 | 1 | background-validation
            Off                                                    | 1 | is disabled
            Local --shared                                         | 1 | jta=false
            """)
    void badInputIsRefusedWithItsCause(String arguments, int exitCode, String cause) {
        assertThat(run("planned", arguments).failed(exitCode)).contains(cause).doesNotContain("planned");
    }

    private Cli.Result run(String password, String arguments) {
        return new Cli()
                .with("JBOSS_HOME", wildFly.toString())
                .with("REPRISE_DATASOURCE_PASSWORD", password)
                .run("server datasource " + arguments.replace("URL", SCHEMA.jdbcUrl()));
    }
}
