package io.reprise.broker.it.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.setup.ShippedServer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Beans, clients in the server and remote clients that subscribe to the shop's news in the same way on either broker. */
public record NewsSubscribers(Shop shop) {
    public static final String USER = "remote";
    public static final String PASSWORD = "a-Password-of-his-1";
    public static final List<String> BEANS = List.of("HeaderBean", "LineBreakBean", "RemoteBean", "RemotePlainBean");
    private static final List<String> IN_SERVER = List.of("padded", "padded-shared");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public static WebArchive beans() {
        StringBuilder remote = new StringBuilder();
        Map.of(
                        "connectorClassName",
                        "org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory",
                        "connectionParameters",
                        "host=127.0.0.1;httpUpgradeEnabled=true;httpUpgradeEndpoint=http-acceptor;port="
                                + ShippedServer.HTTP_URI.getPort(),
                        "user",
                        USER,
                        "password",
                        PASSWORD)
                .forEach((name, value) -> remote.append("""
                    <activation-config-property>
                      <activation-config-property-name>%s</activation-config-property-name>
                      <activation-config-property-value>%s</activation-config-property-value>
                    </activation-config-property>
                    """.formatted(name, value)));
        return ShrinkWrap.create(WebArchive.class, "news.war")
                .addClasses(
                        SubscriberBean.class,
                        HeaderBean.class,
                        LineBreakBean.class,
                        RemoteBean.class,
                        RemotePlainBean.class,
                        ShopServlet.class,
                        Bodies.class)
                .addAsWebInfResource(new StringAsset("""
                    <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                      <enterprise-beans>
                        <message-driven><ejb-name>RemoteBean</ejb-name><activation-config>%1$s</activation-config></message-driven>
                        <message-driven><ejb-name>RemotePlainBean</ejb-name><activation-config>%1$s</activation-config></message-driven>
                      </enterprise-beans>
                    </ejb-jar>
                    """.formatted(remote)), "ejb-jar.xml");
    }

    public void subscribeClients() {
        IN_SERVER.forEach(name -> shop.receive(name, 0));
        withRemoteConsumers((name, consumer) -> consumer.close());
    }

    /** Reconnects the clients. They and the deployed beans must each get this many messages. */
    public void assertEachReceives(int count) {
        Map<String, Integer> received = new TreeMap<>();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            withRemoteConsumers((name, consumer) -> received.merge(name, countWaiting(consumer), Integer::sum));
            IN_SERVER.forEach(
                    name -> received.merge(name, shop.receive(name, count).size(), Integer::sum));
            for (String bean : BEANS) {
                Path receipts = ShippedServer.HOME.resolve(bean + ".receipts");
                received.put(
                        bean,
                        Files.exists(receipts) ? Files.readAllLines(receipts).size() : 0);
            }
            assertThat(received.values()).as(received::toString).containsOnly(count);
        });
    }

    private static int countWaiting(JMSConsumer consumer) {
        int count = 0;
        while (consumer.receiveNoWait() != null) {
            count++;
        }
        return count;
    }

    private static void withRemoteConsumers(BiConsumer<String, JMSConsumer> use) {
        String url = "tcp://" + ShippedServer.HTTP_URI.getAuthority()
                + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=http-acceptor&useEpoll=false";
        Topic news = new ActiveMQTopic("jms.topic.news");
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url, USER, PASSWORD);
                JMSContext context = factory.createContext()) {
            context.setClientID("far");
            use.accept("no-local", context.createDurableConsumer(news, "no-local", "JMSPriority > 3\r\n", true));
            use.accept(
                    "shared", context.createSharedDurableConsumer(news, "shared", " JMSDeliveryMode = 'PERSISTENT' "));
            use.accept("unprefixed", context.createDurableConsumer(new ActiveMQTopic("news"), "unprefixed"));
        }
    }
}
