package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.takeNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches on a partitioned queue that allows one delivery, so that any counted failure would remove a message. */
public class DeliveryBatchTest {
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {2});

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void fillQueue() {
        broker.createQueue(
                "q",
                TestVpn.queue().with(Map.of("accessType", "non-exclusive", "partitionCount", 4, "maxRedelivery", 1)),
                "q");
        publish("a", "b");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aBatchDoesNotSearchFarForASelectorsNextMatch() {
        broker.createQueue("selected", "selected");
        for (int i = 0; i <= 100; i++) {
            broker.publish(Message.to(TopicName.of("selected"))
                    .type(i < 2 || i == 100 ? "wanted" : "other")
                    .text(i + ":")
                    .build());
        }
        ConsumerFlow flow = broker.bind(new BindRequest(
                EndpointKind.QUEUE,
                "selected",
                "test",
                "JMSType = 'wanted'",
                Prefetch.INHERIT,
                RedeliveryOverride.NONE));

        assertThat(commitBatches(broker, flow.openSession(), 2)).containsExactly("0:1 1:1", "100:1");
    }

    @Test
    void aStopInMidBatchCountsNothing() {
        batch(broker.consume("q"));

        broker = broker.restarted();
        publish("c", "d");

        assertThat(commitBatches(broker, broker.consume("q"), 3)).containsExactly("a1", "b1", "c1 d1");
    }

    @Test
    void anotherSessionRetriesSinglyAndInOrder() {
        ConsumerFlow flow = broker.bind("q");
        try (ConsumerSession first = flow.openSession()) {
            batch(first);
            publish("c", "d");
        }

        assertThat(commitBatches(broker, flow.openSession(), 3)).containsExactly("a1", "b1", "c1 d1");
    }

    @Test
    void aBatchEndsBeforeAMessageThatMustBeRetriedSingly() {
        ConsumerSession session = broker.consume("q");
        Delivery earlier = Objects.requireNonNull(takeNow(session));
        publish("c");
        batch(session).acknowledgements().forEach(each -> session.apply(each, DeliveryAction.FAIL));
        session.apply(earlier, DeliveryAction.RELEASE);

        assertThat(commitBatches(broker, session, 3)).containsExactly("a1", "b1", "c1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedBatchIsNotOvertakenInItsPartition(boolean commit) {
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession other = flow.openSession();
        broker.vpn.prepare(BRANCH, batch(flow.openSession())).orThrow();
        publish("c", "d");
        assertThat(takeNow(other)).isNull();

        (commit ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        List<String> expected = commit ? List.of("c1 d1") : List.of("a1", "b1", "c1 d1");
        assertThat(commitBatches(broker, other, expected.size())).isEqualTo(expected);
    }

    private void publish(String... texts) {
        for (String text : texts) {
            broker.publish(Message.to(TopicName.of("q"))
                            .property("JMSXGroupID", "key")
                            .text(text)
                            .build())
                    .orThrow();
        }
    }

    /** Takes the largest possible batch. */
    public static WorkUnit batch(ConsumerSession session) {
        Delivery first = Objects.requireNonNull(session.take(TestVpn.SOON));
        assertThat(session.beginBatch(first)).isTrue();
        WorkUnit unit = new WorkUnit();
        for (Delivery next = first; next != null; next = session.extendBatch(next)) {
            unit.acknowledge(next);
        }
        return unit;
    }

    /** Returns each batch's texts and delivery counts. */
    public static List<String> commitBatches(TestVpn broker, ConsumerSession session, int count) {
        List<String> batches = new ArrayList<>();
        while (batches.size() < count) {
            WorkUnit unit = batch(session);
            batches.add(unit.acknowledgements().stream()
                    .map(delivery -> TestVpn.text(delivery) + delivery.deliveryCount())
                    .collect(Collectors.joining(" ")));
            broker.vpn.commit(unit).orThrow();
        }
        return batches;
    }
}
