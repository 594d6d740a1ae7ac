package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A VPN with a replay log, a message history and a queue {@code q}. The messages of the customer {@link #GONE} are erased. */
abstract class ErasureFixture {
    static final String GONE = "Gone4711";
    static final String KEPT = "Kept0815";
    static final ErasureCriteria CUSTOMER = ErasureCriteria.ofSelector("customer = '" + GONE + "'");
    static final Caller ADMINISTRATOR = Caller.management(Broker.DEFAULT_VPN);
    static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();
    private static final int MAX_TURNS = 100;

    TestVpn broker = TestVpn.start();

    @BeforeEach
    void configure() {
        ReplayLogs.enable(broker);
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(Map.of("maxMsgHistoryUsage", 10, "cacheExpireTime", 3_600)),
                -1);
        broker.createQueue("q", "t");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    /** Returns a message with the customer's name in its body, a property and its correlation id. */
    static MessageBuilder of(String customer, String topic) {
        return Message.to(TopicName.of(topic))
                .text(customer)
                .property("customer", customer)
                .correlationId(customer);
    }

    static ErasureCriteria byId(long msgId) {
        return new ErasureCriteria("", "", List.of(Long.toString(msgId)));
    }

    /** Returns a message of each customer, the erased one first. */
    static WorkUnit both(String topic, UnaryOperator<MessageBuilder> change) {
        return WorkUnit.publishing(change.apply(of(GONE, topic)).build())
                .publish(change.apply(of(KEPT, topic)).build());
    }

    long commit(WorkUnit unit) {
        return broker.vpn.commit(unit).orThrow().firstMsgId();
    }

    long publish(MessageBuilder message) {
        return commit(WorkUnit.publishing(message.build()));
    }

    long publishBoth(String topic) {
        return commit(both(topic, UnaryOperator.identity()));
    }

    void fail(Delivery delivery) {
        delivery.recordFailure(new DeliveryFailure("shop.Failure", "Cannot bill " + TestVpn.text(delivery)));
        broker.vpn.fail(delivery).await().orThrow();
    }

    List<String> drain(String queue) {
        try (var flow = broker.bind(queue);
                ConsumerSession session = flow.openSession()) {
            return broker.drain(session);
        }
    }

    Erasures erasures() {
        return broker.replay().erasures(ADMINISTRATOR);
    }

    String start(ErasureCriteria criteria) {
        String id = erasures().start(criteria, false, "ann").id();
        awaitIdle();
        return id;
    }

    ErasureView erase(ErasureCriteria criteria) {
        return complete(start(criteria));
    }

    ErasureView dryRun(ErasureCriteria criteria) {
        return complete(erasures().start(criteria, true, "ann").id());
    }

    ErasureView view(String id) {
        return erasures().find(id).orElseThrow();
    }

    ErasureView complete(String id) {
        awaitIdle();
        for (int turn = 0; view(id).state() != ErasureState.COMPLETE; turn++) {
            assertThat(turn).as("%s", view(id)).isLessThan(MAX_TURNS);
            pass(1);
        }
        return view(id);
    }

    /** Runs the background tasks once for each second. */
    void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            broker.clock.advance(Duration.ofSeconds(1));
            broker.backgroundTasks.runAll();
            awaitIdle();
        }
    }

    void awaitIdle() {
        Uninterruptibly.awaitSteps(
                remaining -> {
                    broker.backgroundTasks.awaitIdle();
                    return true;
                },
                Long.MAX_VALUE);
    }

    boolean isStored(String text) {
        return broker.rows().dump().contains(text);
    }

    void assertGone() {
        assertThat(isStored(GONE)).as("the erased customer is in the tables").isFalse();
    }

    static Map<String, Long> places(ErasureView job) {
        return job.counts().entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .collect(Collectors.toMap(count -> count.getKey().text(), Map.Entry::getValue));
    }
}
