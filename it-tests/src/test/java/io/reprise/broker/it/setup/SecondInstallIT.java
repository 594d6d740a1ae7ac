package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code server install} on the configuration files of a cluster node that is set up. The folder has no server to start. */
class SecondInstallIT {
    private final TestSchema schema = TestSchema.create();

    @TempDir
    Path wildFly = Path.of("");

    @BeforeEach
    void writeConfiguration() throws IOException, NoSuchAlgorithmException {
        Files.createFile(Files.createDirectory(wildFly.resolve("bin")).resolve("jboss-cli.sh"));
        Path folder = Files.createDirectories(wildFly.resolve("standalone/configuration"));
        Files.createFile(folder.resolve("application-users.properties"));
        Files.createFile(folder.resolve("application-roles.properties"));
        String digest = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(BrokerEar.file())));
        Files.writeString(folder.resolve("standalone-full.xml"), """
                <server>
                  <extension module="org.wildfly.extension.messaging-activemq"/>
                  <system-properties><property name="reprise.cluster.channelFactory"/></system-properties>
                  <datasource pool-name="RepriseDS">
                    <connection-url>%s?tcpKeepAlive=true&amp;socketTimeout=5000</connection-url>
                    <security user-name="%s" password="%s"/>
                  </datasource>
                  <deployments>
                    <deployment name="broker-ear.ear"><content sha1="%s"/></deployment>
                    <deployment name="reprise-mariadb-driver.jar"><content sha1="00"/></deployment>
                    <deployment name="shop.war"/>
                  </deployments>
                </server>
                """.formatted(
                        schema.jdbcUrl(), schema.user(), schema.password(), digest));
    }

    @Test
    void stoppedClusterNodeIsNotStarted() {
        assertThat(install("?socketTimeout=5000").ok())
                .contains("is deployed", "skipped on a stopped cluster node", "the server keeps its driver");
    }

    @Test
    void optionThatWouldNotBeAppliedIsRefused() throws IOException {
        Path driver = Files.createFile(wildFly.resolve("other.jar"));

        assertThat(install("?sslMode=verify-full").failed(1)).contains("option sslMode");
        assertThat(install("?socketTimeout=500").failed(1)).contains("option socketTimeout");
        assertThat(install("", "--driver=" + driver).failed(1)).contains("another driver");
        assertThat(install("", "--db-password-from-env").failed(1)).contains("password in its configuration");
    }

    private Cli.Result install(String urlOptions, String... options) {
        return new Cli()
                .with("JBOSS_HOME", wildFly.toString())
                .with("REPRISE_PASSWORD", "secret")
                .with("REPRISE_DB_PASSWORD", schema.password())
                .run(
                        "server install --db-user " + schema.user() + " --db-url " + schema.jdbcUrl() + urlOptions,
                        options);
    }
}
