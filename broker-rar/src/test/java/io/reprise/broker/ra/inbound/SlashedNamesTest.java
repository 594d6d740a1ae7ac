package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.jms.RepriseTopic;
import jakarta.jms.JMSException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a bean receives if its names have slashes, and JNDI does not know them. */
class SlashedNamesTest {
    private static final String DURABLE = " destinationType=Topic subscriptionDurability=Durable subscriptionName=s";

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final Map<String, Object> jndi = new HashMap<>();
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()),
            name -> Optional.ofNullable(jndi.get(name)).orElseThrow(() -> new NameNotFoundException(name)));

    @BeforeEach
    void start() {
        engine.open();
    }

    @Test
    void aDurableBeanGetsTheTopicThatItNames() throws Exception {
        List<String> received = deploy("destination=orders/new" + DURABLE);

        publish(Collections.nCopies(10, "orders/new").toArray(String[]::new));
        publish("new", "new", "new");

        assertThat(received).hasSize(10).containsOnly("orders/new");
    }

    @ParameterizedTest
    @CsvSource({
        "prices/*, prices/7",
        "prices/>, prices/7",
        "pri*/7, prices/7",
        "prices/7, prices/7",
        "topic/7, 7",
        "topic/prices/7, prices/7",
        "java:/jms/topic/prices/>, prices/7"
    })
    void aTopicLosesOnlyItsJndiPrefix(String name, String expected) throws Exception {
        List<String> received = deploy("destinationType=Topic destination=" + name);

        publish("prices/7", "salaries/7", "7");

        assertThat(received).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "orders/eu, orders/eu",
        "queues/eu, queues/eu",
        "jms/eu, eu",
        "jms/eu useJNDI=false, jms/eu",
        "/queue/eu, eu",
        "java:app/eu, eu",
        "java:comp/env/jms/queues/eu, eu",
        "java:jboss/exported/jms/queue/orders/eu, orders/eu"
    })
    void aQueueLosesOnlyItsJndiPrefix(String name, String expected) throws Exception {
        Stream.of("eu", "orders/eu", "queues/eu", "jms/eu").forEach(queue -> vpn.put(queue, queue));

        assertThat(deploy("destination=" + name)).containsExactly(expected);
    }

    @Test
    void namesWithTheSameLastPartCreateTwoQueues() throws Exception {
        List<String> orders = deploy("destination=orders/eu autoCreate=true subscriptions=order");
        List<String> refunds = deploy("destination=refunds/eu autoCreate=true subscriptions=refund");

        publish("order", "refund");

        assertThat(orders).containsExactly("order");
        assertThat(refunds).containsExactly("refund");
    }

    @ParameterizedTest
    @CsvSource({"dead/eu, dead/eu", "jms/queue/eu, eu"})
    void theDeadMessageQueueFollowsTheSameRule(String name, String expected) throws Exception {
        Stream.of("dead/eu", "eu").forEach(vpn::createQueue);
        vpn.put("q", "bad");

        deploy("destination=q dLQMaxResent=0 dLQJNDIName=" + name);

        assertThat(vpn.createQueue(expected).waiting()).containsExactly("bad:0");
    }

    @ParameterizedTest
    @CsvSource({"new", "orders"})
    void aDurableSubscriptionLosesNothingWhileItsJndiNameIsNotBoundYet(String topic) throws Exception {
        jndi.put("shop/new", new RepriseTopic(topic));
        deploy("destination=shop/new" + DURABLE);
        inbound.stopAll();
        jndi.clear();
        publish(topic);

        List<String> received = deploy("destination=shop/new" + DURABLE);
        publish(topic, "shop/new");

        assertThat(alarms(AlarmCode.ACTIVATION_UNBOUND))
                .singleElement()
                .asString()
                .contains("useJNDI=false");
        jndi.put("shop/new", new RepriseTopic(topic));
        passTime();
        assertThat(received).containsExactly(topic, topic);
    }

    @ParameterizedTest
    @CsvSource({">, prices/>, prices/1", ">, topic/prices/>, prices/1", "7, prices/7 useJNDI=false, 7"})
    void aDurableSubscriptionKeepsItsMessagesWhenItsTopicIsCorrected(String before, String after, String waiting)
            throws Exception {
        deploy("destination=" + before + DURABLE);
        inbound.stopAll();
        publish(waiting);

        List<String> received = deploy("destination=" + after + DURABLE);
        publish("salaries/7", "7", "prices/7");

        assertThat(received).containsExactly(waiting, "prices/7");
    }

    @Test
    void aDurableSubscriptionIsRecreatedForAnotherFilter() throws Exception {
        deploy("destination=rates/>" + DURABLE);
        inbound.stopAll();
        publish("rates/1");

        List<String> received = deploy("destination=prices/>" + DURABLE);
        publish("prices/7");

        assertThat(received).containsExactly("prices/7");
    }

    /** Returns the texts that the bean receives. It fails for {@code bad}. */
    private List<String> deploy(String properties) throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setMaxSession("1");
        Stream.of(properties.split(" "))
                .map(each -> each.split("=", 2))
                .forEach(each -> spec.putProperty(each[0], each[1]));
        List<String> received = new ArrayList<>();
        inbound.activateOrReport(
                new TestContainer(TestTransactions.manager(), message -> {
                    try {
                        received.add(message.getBody(String.class));
                    } catch (JMSException e) {
                        throw new IllegalStateException(e);
                    }
                    if (received.contains("bad")) {
                        throw new IllegalArgumentException("bad");
                    }
                }),
                spec);
        executor.runAll();
        return received;
    }

    private void publish(String... topics) {
        for (String topic : topics) {
            vpn.spi()
                    .commit(WorkUnit.publishing(
                            Message.to(TopicName.of(topic)).text(topic).build()))
                    .orThrow();
        }
        executor.runAll();
    }

    private void passTime() {
        executor.runAll();
        inbound.activations()
                .forEach(bean -> bean.check(new ArtemisSnapshot(Map.of(), Map.of(), List.of(), List.of(), true)));
        executor.elapseDelays();
        executor.runAll();
    }

    private List<String> alarms(AlarmCode code) {
        return broker.shared(Alarms.class, Alarms::new).list().stream()
                .filter(alarm -> alarm.code() == code && alarm.cleared().isEmpty())
                .map(AlarmView::detail)
                .toList();
    }
}
