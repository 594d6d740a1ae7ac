package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.agent.EngineDriver;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.model.spi.testing.TestControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Starts the WildFly of this JVM with the broker, or takes a {@link KeptServer}, and points Arquillian at it. */
final class ServerEnvironment {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final String CONTAINER = "reprise";
    private static final String CONTAINER_MODE = "arq.container." + CONTAINER + ".mode";
    private static final String SUITE_USER = "suite";
    private static final int ANY_PORT = 0;

    /** The system property with further options for the server's JVM. */
    private static final String JAVA_OPTIONS = "reprise.test.javaOptions";

    private static final List<String> FORWARDED_PROPERTIES =
            List.of("reprise.engine.", "reprise.web.", "reprise.wire.");

    private ServerEnvironment() {}

    static TestEnvironment startForArquillian() {
        InContainerSupport.requireNoOtherServer();
        // If the start fails, Arquillian must not start the WildFly of JBOSS_HOME in its place.
        System.setProperty("arquillian.launch", CONTAINER);
        System.setProperty(CONTAINER_MODE, "manual");
        ServerAccess server = KeeperSettings.isKeepingRequested()
                ? KeptServer.claim().orElseGet(ServerEnvironment::bootUntilExit)
                : bootUntilExit();
        pointArquillianAt(server);
        return connect(server);
    }

    /** Starts a server that ends with this JVM, and then leaves only its log. */
    static ServerAccess bootUntilExit() {
        return bootUntilExit(newUser(SUITE_USER), ANY_PORT);
    }

    static ServerAccess bootUntilExit(ApplicationUser user, int httpPort) {
        ServerFolders folders = ServerFolders.OF_PROJECT;
        folders.deleteOld();
        return boot(
                user,
                httpPort,
                server -> SharedDatabase.beforeStop(() -> {
                    server.kill();
                    ServerFolders.reduceToLog(folders.own());
                }));
    }

    static ApplicationUser newUser(String name) {
        return ApplicationUser.withGeneratedPassword(
                name, "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");
    }

    /** @param booted is called before the broker is deployed, and must see to the server's end */
    static TestEnvironment start(Consumer<WildFlyServer> booted) {
        return start(newUser(SUITE_USER), booted);
    }

    static TestEnvironment start(ApplicationUser user, Consumer<WildFlyServer> booted) {
        return connect(boot(user, ANY_PORT, booted));
    }

    private static ServerAccess boot(ApplicationUser user, int httpPort, Consumer<WildFlyServer> booted) {
        ServerSettings defaults =
                ServerSettings.in(ServerFolders.OF_PROJECT.own()).withPorts(httpPort, ANY_PORT);
        Path ear = BrokerEar.file();
        TestFiles files = TestFiles.ofThisJvm();

        String secret = UUID.randomUUID().toString();
        ApplicationSchema schema = ApplicationSchema.create();
        WildFlyServer server = WildFlyServer.create(settings(defaults, schema)
                .withUser(user)
                .withProperty(DriverCall.SECRET, secret)
                .withProperty(TestFiles.PROPERTY, files.searchPath()));
        server.start();
        booted.accept(server);
        ServerAccess access = new ServerAccess(
                defaults.baseDirectory(), server.httpUri().getPort(), server.managementPort(), user, secret, schema);
        DataSourceSharing sharing = sharing(server.management());
        sharing.shareWithSenders();
        server.management().deploy(ear);
        access.client().awaitReady(READY_TIMEOUT);
        server.management().deploy(agent());
        sharing.revert();
        return access;
    }

    private static DataSourceSharing sharing(ServerManagement server) {
        return new DataSourceSharing(server, System.getProperty(JAVA_OPTIONS, ""));
    }

    static TestEnvironment connect(ServerAccess server) {
        TestFiles files = TestFiles.ofThisJvm();
        DataSourceSharing sharing = sharing(ServerManagement.connect(server.managementPort()));
        return new TestEnvironment(
                server.driver(),
                files,
                TestEnvironment.once(
                        () -> RemoteFactory.create(WildFlyHome.fromBuild(), server.httpPort(), server.user())),
                Map.of(RepriseClient.class, server.client()),
                wanted -> {
                    sharing.revert();
                    if (wanted == null) {
                        return null;
                    }
                    sharing.shareAs(wanted.name().strip());
                    return server.schema().recreate(files, List.of(wanted.sql()));
                });
    }

    private static ServerSettings settings(ServerSettings defaults, ApplicationSchema schema) {
        BrokerDatabase database = BrokerDatabase.embedded(SharedDatabase.newSchema());
        String javaOptions = "-Xms512m -Xmx1g -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
                + TestControl.JVM_OPTION + " " + System.getProperty(JAVA_OPTIONS, "");
        return defaults.withConfiguration(ServerConfiguration.replacingArtemis()
                        .withAllSubsystems()
                        .with(schema.datasource()))
                .withProperty(TestDatabase.COPIES_PROPERTY, schema.copies())
                .withDatabase(database.url(), database.user(), database.password())
                .withJavaOptions(javaOptions.strip().split("\\s+"))
                .withProperty("jboss.https.port", "0")
                .withProperty("reprise.web.push.allowedTargets", "127.0.0.1")
                .withProperties(System.getProperties().stringPropertyNames().stream()
                        .filter(name -> FORWARDED_PROPERTIES.stream().anyMatch(name::startsWith))
                        .collect(Collectors.toMap(name -> name, System::getProperty)));
    }

    static WebArchive agent() {
        return ShrinkWrap.create(WebArchive.class, DriverCall.AGENT + ".war")
                .addPackages(false, EngineDriver.class.getPackage(), BrokerDriver.class.getPackage())
                .setManifest(
                        new StringAsset("Manifest-Version: 1.0\nDependencies: deployment." + BrokerEar.NAME + "\n"));
    }

    /** Arquillian reads these properties when it starts, right after this. */
    private static void pointArquillianAt(ServerAccess server) {
        Map.of(
                        "jbossHome",
                        WildFlyHome.fromBuild().folder().toString(),
                        "managementPort",
                        Integer.toString(server.managementPort()),
                        "connectionTimeout",
                        "60000",
                        "allowConnectingToRunningServer",
                        "true")
                .forEach((name, value) ->
                        System.setProperty("arq.container." + CONTAINER + ".configuration." + name, value));
        System.clearProperty(CONTAINER_MODE);
    }
}
