package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.Version;
import io.reprise.broker.it.portable.app.CommandBean;
import io.reprise.broker.it.portable.app.CommandServlet;
import io.reprise.broker.it.portable.app.Commands;
import io.reprise.broker.it.portable.app.DirectoryBean;
import io.reprise.broker.it.portable.app.DirectoryServlet;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import java.io.File;
import java.util.List;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Destinations that an application serializes, and the classes that an application with its own factory sees. */
interface CommandCases {
    String OWN_FACTORY = "java:app/comparison/own";
    List<String> CONVERSATION =
            Commands.KINDS.stream().map(kind -> kind + " true echo echo").toList();

    /** Adds the factory {@link #OWN_FACTORY} for the broker under test. */
    WebArchive withOwnFactory(WebArchive application);

    /** Returns what a definition in a descriptor needs for the broker under test. */
    String adapterElements();

    @Test
    default void destinationInAnObjectMessageServesABeanAndAServlet() throws Throwable {
        whileDeployed(commands(), () -> assertConverses("java:/JmsXA"));
    }

    @Test
    default void destinationInAnObjectMessageServesRemoteClients() throws Throwable {
        whileDeployed(commands(), () -> {
            for (RemoteClient client : RemoteClient.values()) {
                assertThat(client.run(
                                "remote+" + ShippedServer.HTTP_URI,
                                RemoteClient.GUEST.name(),
                                RemoteClient.GUEST.password(),
                                RemoteProgram.COMMANDS))
                        .as(client.name())
                        .containsExactly("commands: " + CONVERSATION);
            }
        });
    }

    @Test
    default void applicationWithItsOwnFactoryKeepsItsNettyAndReturnsDestinationsFromARemoteBean() throws Throwable {
        File netty = new File(Version.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        WebArchive application = withOwnFactory(commands())
                .addClasses(DirectoryServlet.class, DirectoryBean.class)
                .addAsLibrary(netty);

        whileDeployed(application, () -> {
            ApplicationClient directory = new ApplicationClient("/commands/directory");
            assertThat(directory.run("")).hasSize(4).containsOnly("arrived");
            assertThat(directory.run(Version.class.getName())).containsExactly("own");
            for (String library : List.of(
                    "io.netty.buffer.ByteBuf",
                    "org.apache.qpid.jms.JmsQueue",
                    "org.apache.activemq.artemis.api.core.SimpleString")) {
                assertThat(directory.run(library)).as(library).containsExactly("absent");
            }
            assertConverses(OWN_FACTORY);
        });
    }

    @Test
    default void definitionMayKeepThePropertiesThatLocateArtemis() throws Throwable {
        WebArchive application =
                withOwnFactory(commands()).setWebXML(new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <jms-connection-factory>
                    <name>java:app/described</name>%s
                    <property><name>connectors</name><value>in-vm</value></property>
                    <property><name>server</name><value>default</value></property>
                    <property><name>ha</name><value>false</value></property>
                    <property><name>transaction</name><value>xa</value></property>
                  </jms-connection-factory>
                </web-app>""".formatted(adapterElements())));

        whileDeployed(application, () -> assertConverses("java:app/described"));
    }

    static WebArchive commands() {
        return Archives.war("commands", CommandServlet.class, CommandBean.class, Commands.class);
    }

    static void assertConverses(String factoryName) throws Exception {
        assertThat(new ApplicationClient("/commands/converse").run(factoryName)).isEqualTo(CONVERSATION);
    }

    static void whileDeployed(WebArchive application, Executable test) throws Throwable {
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(application);
            try {
                test.execute();
            } finally {
                management.undeploy(application.getName());
            }
        }
    }
}
