package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import java.io.Serializable;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bean gets an {@code ArrayList} with an array of orders. {@code ~} stands for this class. */
@Tag("no-linked-rerun")
class DeserializationListsTest {
    private static final String SYSTEM = "org.apache.activemq.artemis.jms.deserialization.";

    private final InMemoryBroker engine = InMemoryBroker.start();
    private final ActiveMQConnectionFactory artemisFactory = new ActiveMQConnectionFactory();
    private final ThreadedAdapter adapter = new ThreadedAdapter(
            engine.broker(),
            10,
            InstantSource.system(),
            name -> name.equals("q") ? new RepriseQueue("q") : artemisFactory);

    record Order(int number) implements Serializable {}

    @AfterEach
    void close() {
        System.getProperties().keySet().removeIf(key -> key.toString().startsWith(SYSTEM));
        adapter.close();
        engine.close();
        artemisFactory.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bean.Deny=java.math                        | true
            bean.Deny=~.Order                          | false
            bean.Deny=~$Order                          | false
            bean.Black=java.math,io.reprise            | false
            bean.Deny=io.repr                          | true
            bean.Deny=*                                | false
            bean.Deny=java.lang                        | true
            bean.Allow=java.util,~.Order               | true
            bean.Allow=java.math,*                     | true
            bean.White=java.util                       | false
            bean.Allow=* bean.Deny=~                   | false
            system.denylist=~                          | false
            system.denylist=java.math system.blacklist=~ | false
            system.allowlist=java.util                 | false
            system.allowlist=java.util system.whitelist=~ | true
            system.allowlist=                          | true
            system.denylist=~ bean.Allow=*             | false
            system.denylist=~ bean.Deny=java.math      | true
            factory.deny=~                             | false
            factory.deny=~ bean.Deny=java.math         | true
            factory.deny=java.math system.denylist=~   | true
            """)
    void eachListComesFromTheMostSpecificPlace(String settings, boolean admitted) throws Exception {
        Map<String, String> properties = new HashMap<>(Map.of("destination", "q", "autoCreate", "true"));
        for (String setting : settings.replace("~", getClass().getName()).split(" ", -1)) {
            String[] parts = setting.split("[.=]", 3);
            switch (parts[0]) {
                case "bean" -> properties.put("deserialization" + parts[1] + "List", parts[2]);
                case "system" -> System.setProperty(SYSTEM + parts[1], parts[2]);
                default -> {
                    artemisFactory.setDeserializationDenyList(parts[2]);
                    properties.put("connectionFactoryLookup", "java:jboss/exported/jms/Factory");
                }
            }
        }
        CompletableFuture<Boolean> deserialized = new CompletableFuture<>();
        adapter.deploy(false, properties, message -> {
            try {
                deserialized.complete(((ObjectMessage) message).getObject() != null);
            } catch (MessageFormatException refused) {
                deserialized.complete(false);
            }
        });

        send(new ArrayList<>(List.<Object>of(new Order[] {new Order(1)}, "text")));

        assertThat(deserialized.get()).isEqualTo(admitted);
    }

    private void send(Serializable object) {
        RepriseConnectionFactory factory = new RepriseConnectionFactory(
                engine::broker, Broker.DEFAULT_VPN, ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("q"), object);
        }
    }
}
