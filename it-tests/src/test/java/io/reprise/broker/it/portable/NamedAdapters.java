package io.reprise.broker.it.portable;

import static java.nio.file.StandardOpenOption.APPEND;

import io.reprise.broker.it.portable.app.LetterBean;
import io.reprise.broker.it.portable.app.LetterServlet;
import io.reprise.broker.it.portable.app.RecordingBean;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * An application whose beans name Artemis's adapters, and whose senders use additional factories. The server's own Artemis,
 * reached through its HTTP port, stands in for a remote one.
 */
public final class NamedAdapters {
    public static final String NAME = "named.war";
    private static final int HTTP_PORT = ShippedServer.HTTP_URI.getPort();

    private NamedAdapters() {}

    /** Adds the application's factories, queue and user to the unpacked server, before any setup script. */
    public static void configureServer() throws IOException {
        ShippedServer.editConfiguration("entries=\"java:/JmsXA ", "entries=\"java:/jms/OwnName java:/JmsXA ");
        insertBefore("<in-vm-connector ", "<http-connector name=\"far\" socket-binding=\"far\" endpoint=\"far\"/>");
        ShippedServer.editConfiguration(
                "<in-vm-acceptor ", "<http-acceptor name=\"far\" http-listener=\"default\"/>\n<in-vm-acceptor ");
        insertBefore("<jms-queue name=\"DLQ\"", "<jms-queue name=\"Far\" entries=\"java:/jms/far\"/>");
        insertBefore("<connection-factory name=\"InVm", """
                <connection-factory name="Orders" entries="java:/jms/OrdersFactory java:jboss/OrdersFactory" connectors="in-vm"/>
                <connection-factory name="Far" entries="java:/jms/FarFactory" connectors="far"/>""");
        insertBefore("<pooled-connection-factory name=\"activemq-ra", """
                <pooled-connection-factory name="orders-ra" entries="java:/jms/OrdersXA" connectors="in-vm" transaction="xa"/>
                <pooled-connection-factory name="no-tx" entries="java:/jms/OrdersNoTx" connectors="in-vm" transaction="none"/>""");
        insertBefore("<outbound-socket-binding name=\"mail-smtp", """
                <outbound-socket-binding name="far">
                <remote-destination host="127.0.0.1" port="%d"/>
                </outbound-socket-binding>""".formatted(HTTP_PORT));
        ApplicationUser user =
                new ApplicationUser(LetterServlet.REMOTE_USER, LetterServlet.REMOTE_PASSWORD, List.of("guest"));
        Path folder = ShippedServer.HOME.resolve("standalone/configuration");
        Files.writeString(folder.resolve("application-users.properties"), "\n" + user.userLine() + "\n", APPEND);
        Files.writeString(folder.resolve("application-roles.properties"), "\n" + user.rolesLine() + "\n", APPEND);
    }

    private static void insertBefore(String existing, String lines) throws IOException {
        ShippedServer.editConfiguration(existing, lines + "\n" + existing);
    }

    public static WebArchive archive() {
        String connector = """
                destination=Far
                useJNDI=false
                destinationType=jakarta.jms.Queue
                consumerWindowSize=0
                connectorClassName=org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory
                connectionParameters=host=127.0.0.1;port=%d;httpUpgradeEnabled=true;httpUpgradeEndpoint=far
                """.formatted(HTTP_PORT);
        String beans = bean("Cards", "destinationLookup=java:app/queue/cards")
                + bean(
                        "Orders",
                        "destinationLookup=java:app/queue/orders\nconnectionFactoryLookup=java:/jms/OrdersFactory")
                + remoteBean("named", connector)
                + remoteBean("unnamed", connector)
                + remoteBean(
                        "lookup", "destinationLookup=java:/jms/far\nconnectionFactoryLookup=java:/jms/FarFactory\n");
        String adapters = Map.of(
                        "Cards",
                        "activemq-ra.rar",
                        "Orders",
                        "orders-ra",
                        "named",
                        "activemq-ra.rar",
                        "lookup",
                        "activemq-ra")
                .entrySet()
                .stream()
                .map(bean -> """
                        <r:resource-adapter-binding>
                          <ejb-name>%s</ejb-name><r:resource-adapter-name>%s</r:resource-adapter-name>
                        </r:resource-adapter-binding>""".formatted(bean.getKey(), bean.getValue()))
                .collect(Collectors.joining());
        return Archives.war("named", LetterServlet.class, LetterBean.class, RecordingBean.class)
                .addAsWebInfResource(new StringAsset("""
                        <jboss:ejb-jar xmlns:jboss="http://www.jboss.com/xml/ns/javaee" xmlns="http://java.sun.com/xml/ns/javaee"
                                       xmlns:r="urn:resource-adapter-binding" version="3.1" impl-version="2.0">
                          <enterprise-beans>%s</enterprise-beans>
                          <assembly-descriptor>%s</assembly-descriptor>
                        </jboss:ejb-jar>""".formatted(beans, adapters)), "jboss-ejb3.xml");
    }

    private static String remoteBean(String route, String properties) {
        return bean(
                route,
                properties
                        + "messageSelector=route = '%s'\nmaxSession=1\nuser=%s\npassword=%s"
                                .formatted(route, LetterServlet.REMOTE_USER, LetterServlet.REMOTE_PASSWORD));
    }

    /** Each line of the properties is {@code name=value}. */
    private static String bean(String name, String properties) {
        String configuration = properties
                .lines()
                .map(line -> """
                        <activation-config-property>
                          <activation-config-property-name>%s</activation-config-property-name>
                          <activation-config-property-value>%s</activation-config-property-value>
                        </activation-config-property>""".formatted((Object[]) line.split("=", 2)))
                .collect(Collectors.joining());
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name><ejb-class>%s</ejb-class><activation-config>%s</activation-config>
                </message-driven>""".formatted(name, RecordingBean.class.getName(), configuration);
    }

    /** Checks that each bean receives its messages once, and that each factory keeps its transaction mode. */
    public static void assertWorks() throws Exception {
        PortableApplications.sendAndExpect(
                "/named/send",
                "letter",
                "card",
                "order",
                "not enlisted",
                "committed",
                "far named",
                "far unnamed",
                "far lookup");
    }
}
