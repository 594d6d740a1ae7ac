package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.agent.EngineDriver;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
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

/** Starts the WildFly of this JVM with the broker, and points Arquillian at it. */
final class ServerEnvironment {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final String CONTAINER = "reprise";

    /** The system property with further options for the server's JVM. */
    private static final String JAVA_OPTIONS = "reprise.test.javaOptions";

    private static final List<String> FORWARDED_PROPERTIES =
            List.of("reprise.engine.", "reprise.web.", "reprise.wire.");

    private ServerEnvironment() {}

    static TestEnvironment startForArquillian() {
        InContainerSupport.requireNoOtherServer();
        return start(server -> {
            SharedDatabase.beforeStop(server::kill);
            pointArquillianAt(server);
        });
    }

    /** @param booted is called before the broker is deployed, and must see to the server's end */
    static TestEnvironment start(Consumer<WildFlyServer> booted) {
        return start(
                ApplicationUser.withGeneratedPassword(
                        "suite", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client"),
                booted);
    }

    static TestEnvironment start(ApplicationUser user, Consumer<WildFlyServer> booted) {
        WildFlyHome home = WildFlyHome.fromBuild();
        Path ear = BrokerEar.file();
        TestFiles files = TestFiles.ofThisJvm();

        String secret = UUID.randomUUID().toString();
        ApplicationSchema schema = new ApplicationSchema();
        WildFlyServer server = WildFlyServer.create(settings(schema)
                .withUser(user)
                .withProperty(DriverCall.SECRET, secret)
                .withProperty(TestFiles.PROPERTY, files.searchPath()));
        server.start();
        booted.accept(server);
        DataSourceSharing sharing = new DataSourceSharing(server.management(), System.getProperty(JAVA_OPTIONS, ""));
        sharing.shareWithSenders();
        server.management().deploy(ear);
        RepriseClient client = new RepriseClient(server.httpUri(), user.name(), user.password());
        client.awaitReady(READY_TIMEOUT);
        server.management().deploy(agent());
        int port = server.httpUri().getPort();
        return new TestEnvironment(
                DriverCall.remoteDriver(port, secret),
                files,
                TestEnvironment.once(() -> RemoteFactory.create(home, port, user)),
                Map.of(RepriseClient.class, client),
                wanted -> {
                    sharing.revert();
                    if (wanted == null) {
                        return null;
                    }
                    sharing.shareAs(wanted.name().strip());
                    return schema.recreate(files, List.of(wanted.sql()));
                });
    }

    private static ServerSettings settings(ApplicationSchema schema) {
        BrokerDatabase database = BrokerDatabase.embedded(SharedDatabase.newSchema());
        Path folder =
                Path.of("target", "reprise-server-" + ProcessHandle.current().pid());
        String javaOptions = "-Xms512m -Xmx1g -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
                + TestControl.JVM_OPTION + " " + System.getProperty(JAVA_OPTIONS, "");
        return ServerSettings.in(folder)
                .withConfiguration(ServerConfiguration.replacingArtemis()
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

    /** Arquillian reads these properties when it starts, right after this. They select a container of their own. */
    private static void pointArquillianAt(WildFlyServer server) {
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
        System.setProperty("arquillian.launch", CONTAINER);
    }
}
