package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code server install} and {@code uninstall} on the configuration files of a cluster node that is set up. The folder has no server to start. */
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
    void theDatabaseIsCheckedWithTheServersDriver() throws IOException {
        Path content = wildFly.resolve("standalone/data/content/ab/cd/content");
        Files.createDirectories(content.getParent());
        Files.copy(Path.of("target/newest-driver/mariadb-java-client.jar"), content);
        edit("sha1=\"00\"", "sha1=\"abcd\"");
        edit("socketTimeout=5000", "sslMode=disable");

        assertThat(install("?sslMode=disable").ok()).contains("MariaDB Connector/J 4.0.");
    }

    @Test
    void stoppedClusterNodeKeepsItsIdentifierAndLeavesTheVpnsPending() throws IOException {
        edit("</system-properties>", """
                <property name="reprise.wire.anonymousUsername" value="sensors"/>
                </system-properties>""");

        assertThat(install("", "--production", "--dry-run").ok())
                .contains("keeps the transaction node identifier", "on one running node")
                .containsPattern("shuts out .*sensors");
    }

    @Test
    void optionThatWouldNotBeAppliedIsRefused() throws IOException {
        Path driver = Files.createFile(wildFly.resolve("other.jar"));

        assertThat(install("?sslMode=verify-full").failed(1)).contains("option sslMode");
        assertThat(install("?socketTimeout=500").failed(1)).contains("option socketTimeout");
        assertThat(install("", "--driver=" + driver).failed(1)).contains("another driver");
        assertThat(install("", "--db-password-from-env").failed(1)).contains("password in its configuration");
    }

    private void deployed(String version) throws IOException {
        edit("sha1=\"\\w{40}\"", "sha1=\"ab12\"");
        store(
                ShrinkWrap.create(EnterpriseArchive.class)
                        .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "model.jar")
                                .add(
                                        new StringAsset("version=" + version + "\ncommit.given=abcdef"),
                                        "io/reprise/broker/model/build/build.properties")),
                "data/content/ab/12/content");
    }

    @Test
    void upgradeNeedsNoDatabaseOptionsAndNamesBothVersions() throws IOException {
        deployed("0.0.7");
        Files.writeString(
                wildFly.resolve("standalone/configuration/application-roles.properties"), "alice=reprise-admin");
        String upgrade =
                "upgrade from 0.0.7 (commit abcdef) to " + BuildInfo.current().version();

        assertThat(cli().run("server install --dry-run").ok()).contains(upgrade, "is safe for messages", "alice");
        assertThat(cli().run("server install").failed(2)).contains(upgrade, "--yes");

        edit("jdbc:[^<]*", "\\${env.DATABASE}");
        assertThat(cli().run("server install --dry-run").ok()).contains(upgrade, "is not checked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "1.6.0"})
    void onlyABackupLeadsBackToRelease1(String version) throws IOException {
        deployed(version);

        assertThat(cli().run("server install --dry-run").ok())
                .contains("every other 1.x server", "only a backup leads back");
        assertThat(cli().run("server install --yes --hold-format-level").failed(2))
                .contains("cannot keep a way back to 1.x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --production"})
    void anUpgradeKeepsTheDefaultNodeIdentifierAndAnotherRunReplacesIt(String option) throws IOException {
        edit("reprise.cluster.channelFactory", "other");
        assertThat(cli().run("server install --dry-run" + option).ok())
                .contains("would generate a transaction node identifier");

        deployed("1.6.0");

        assertThat(cli().run("server install --dry-run" + option).ok())
                .contains("keeps the transaction node identifier")
                .doesNotContain("would generate");
    }

    @Test
    void anUpgradeFromRelease2CanHoldTheLevel() throws IOException {
        deployed("2.0.0");

        assertThat(cli().run("server install --dry-run --hold-format-level").ok())
                .contains("upgrade from 2.0.0", "would hold the format level")
                .doesNotContain("only a backup leads back");
    }

    @Test
    void firstInstallationNeedsTheUrl() throws IOException {
        edit("RepriseDS", "OtherDS");

        assertThat(cli().run("server install").failed(2)).contains("--db-url");
    }

    @Test
    void provisionedServerIsLeftToItsBuild() throws IOException {
        edit("reprise.cluster.channelFactory", "reprise.provisioned");

        assertThat(cli().run("server uninstall").failed(1)).contains("provision it again");
        assertThat(cli().run("server install --production").failed(4)).contains("Start this provisioned server");
        assertThat(install("", "--production").failed(2)).contains("does not apply");
    }

    @Test
    void uninstallFindsWhatApplicationsUse() throws IOException {
        edit("reprise.cluster.channelFactory", "other");
        store(
                ShrinkWrap.create(EnterpriseArchive.class)
                        .addAsModule(ShrinkWrap.create(JavaArchive.class, "beans.jar")
                                .addAsManifestResource(
                                        new StringAsset(
                                                "Dependencies: deployment.broker-ear.ear, deployment.reprise-mar\r\n iadb-driver.jar"),
                                        "MANIFEST.MF")),
                "deployments/nested.ear");
        Path deployments = wildFly.resolve("standalone/deployments");
        Files.writeString(deployments.resolve("own-ds.xml"), "<driver>reprise-mariadb-driver.jar</driver>");
        Path exploded = Files.createDirectory(deployments.resolve("exploded.war"));

        assertThat(cli().run("server uninstall --dry-run").ok())
                .containsPattern("stays for .*nested.ear")
                .contains(
                        "own-ds.xml",
                        "shop.war (which cannot be read)",
                        "nested.ear names Reprise's",
                        "messages may still wait",
                        "the database, its messages and the users are kept")
                .doesNotContain("exploded.war", "Uninstalled");

        Files.writeString(exploded.resolve("persistence.xml"), "java:jboss/datasources/RepriseDS");
        assertThat(cli().run("server uninstall --yes").failed(1)).contains("RepriseDS is also used by exploded.war");
    }

    private void store(Archive<?> archive, String path) throws IOException {
        Path file = wildFly.resolve("standalone").resolve(path);
        Files.createDirectories(file.getParent());
        archive.as(ZipExporter.class).exportTo(file.toFile());
    }

    private void edit(String regex, String replacement) throws IOException {
        Path file = wildFly.resolve("standalone/configuration/standalone-full.xml");
        Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
    }

    private Cli cli() {
        return new Cli().with("JBOSS_HOME", wildFly.toString()).with("REPRISE_PASSWORD", "secret");
    }

    private Cli.Result install(String urlOptions, String... options) {
        return cli().with("REPRISE_DB_PASSWORD", schema.password())
                .run(
                        "server install --db-user " + schema.user() + " --db-url " + schema.jdbcUrl() + urlOptions,
                        options);
    }
}
