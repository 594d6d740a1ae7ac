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
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.JMSException;
import java.time.InstantSource;
import java.util.ArrayList;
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

    @ParameterizedTest
    @CsvSource({
        "prices/*, prices/7, 0",
        "prices/>, prices/7, 0",
        "pri*/7, prices/7, 0",
        "topic/7, 7, 0",
        "prices/7, 7, 1"
    })
    void aTopicWithAWildcardIsTakenWhole(String name, String expected, int alarms) throws Exception {
        List<String> received = deploy("destinationType=Topic destination=" + name);

        publish("prices/7", "salaries/7", "7");

        assertThat(received).containsExactly(expected);
        assertThat(alarms(AlarmCode.DESTINATION_SHORTENED)).hasSize(alarms);
    }

    @ParameterizedTest
    @CsvSource({
        "orders/eu, orders/eu, orders/eu, 0",
        "queues/a/eu, queues/a/eu, queues/a/eu, 0",
        "orders/eu, eu, eu, 1",
        "a&b/eu, eu, eu, 1",
        "orders/eu, orders/eu eu, eu, 1",
        "jms/eu, jms/eu eu, eu, 0",
        "/queue/eu, eu, eu, 0",
        "java:app/eu, eu, eu, 0"
    })
    void aQueueIsTakenWholeIfOnlyThatOneExists(String name, String queues, String expected, int alarms)
            throws Exception {
        Stream.of(queues.split(" ")).forEach(queue -> vpn.put(queue, queue));

        assertThat(deploy("autoCreate=true destination=" + name)).containsExactly(expected);
        assertThat(alarms(AlarmCode.DESTINATION_SHORTENED))
                .hasSize(alarms)
                .allSatisfy(detail -> assertThat(detail).contains("'" + name + "'", "'eu'", "useJNDI=false"));

        inbound.stopAll();
        assertThat(alarms(AlarmCode.DESTINATION_SHORTENED)).isEmpty();
    }

    @Test
    void beansFindQueuesThatAreCreatedLaterAndStayWithThem() throws Exception {
        List<String> orders = deploy("destination=orders/eu");
        List<String> refunds = deploy("destination=refunds/eu");

        vpn.put("orders/eu", "order");
        vpn.put("refunds/eu", "refund");
        passTime();
        vpn.put("eu", "other");
        vpn.reopen();
        vpn.put("orders/eu", "next order");
        passTime();

        assertThat(orders).containsExactly("order", "next order");
        assertThat(refunds).containsExactly("refund");
        assertThat(alarms(AlarmCode.DESTINATION_SHORTENED)).isEmpty();
    }

    @Test
    void theSecondNameForOneQueueIsInvalidUntilJndiKnowsIt() throws Exception {
        List<String> orders = deploy("destination=orders/eu autoCreate=true subscriptions=order");
        deploy("destination=orders/eu");
        List<String> refunds = deploy("destination=refunds/eu autoCreate=true subscriptions=refund");

        passTime();
        publish("order", "refund");

        assertThat(orders).containsExactly("order");
        assertThat(refunds).isEmpty();
        assertThat(alarms(AlarmCode.ACTIVATION_INVALID))
                .singleElement()
                .asString()
                .contains("orders/eu", "refunds/eu", "useJNDI=false");

        jndi.put("refunds/eu", new RepriseQueue("refunds"));
        passTime();
        publish("refund");

        assertThat(refunds).containsExactly("refund");
        assertThat(alarms(AlarmCode.ACTIVATION_INVALID)).isEmpty();
    }

    @Test
    void anUndeployedBeanLeavesItsQueueToAnotherName() throws Exception {
        deploy("destination=orders/eu autoCreate=true");
        inbound.stopAll();
        vpn.put("eu", "order");

        assertThat(deploy("destination=sales/eu")).containsExactly("order");
    }

    @ParameterizedTest
    @CsvSource({
        "dead/eu, dead/eu, dead/eu, 0",
        "dead/eu, dead/eu eu, eu, 1",
        "dead/eu useJNDI=false, dead/eu eu, dead/eu, 0",
        "dead/eu useJNDI=false, eu, eu, 1",
        "dead/q, dead/q, dead/q, 0"
    })
    void theDeadMessageQueueFollowsTheSameRule(String name, String queues, String expected, int alarms)
            throws Exception {
        Stream.of(queues.split(" ")).forEach(vpn::createQueue);
        vpn.put("q", "bad");

        deploy("destination=q dLQMaxResent=0 dLQJNDIName=" + name);

        assertThat(vpn.createQueue(expected).waiting()).containsExactly("bad:0");
        assertThat(alarms(AlarmCode.DESTINATION_SHORTENED)).hasSize(alarms);
    }

    @Test
    void aLeadingSlashDoesNotMakeAnotherName() throws Exception {
        vpn.createQueue("orders").set("accessType", "non-exclusive");
        deploy("destination=shop/orders messageSelector=region='eu'");
        vpn.put("orders", "order");

        assertThat(deploy("destination=/shop/orders")).containsExactly("order");
        assertThat(alarms(AlarmCode.ACTIVATION_INVALID)).isEmpty();
    }

    @Test
    void beansMayShareAndReadADeadMessageQueueUnderDifferentNames() throws Exception {
        vpn.put("dead", "letter");
        vpn.put("b", "order");
        deploy("destination=a autoCreate=true dLQJNDIName=a/dead");

        assertThat(deploy("destination=c/dead")).containsExactly("letter");
        assertThat(deploy("destination=b dLQJNDIName=b/dead")).containsExactly("order");
        assertThat(alarms(AlarmCode.ACTIVATION_INVALID)).isEmpty();
    }

    @Test
    void aBeanWhoseDeadLettersWouldReturnToItIsInvalid() throws Exception {
        vpn.put("eu", "order");

        assertThat(deploy("destination=orders/eu dLQJNDIName=dead/eu")).isEmpty();
        assertThat(alarms(AlarmCode.ACTIVATION_INVALID))
                .singleElement()
                .asString()
                .contains("orders/eu", "dead/eu");
    }

    @ParameterizedTest
    @CsvSource({">, prices/>, prices/1", "7, prices/7 useJNDI=false, 7"})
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
