package io.reprise.broker.engine.room;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.RouteView;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The work that may go on at a limit cannot take all the room, and the small queue keeps working. */
class MarginTest extends RoomFixture {
    private static final String HEAP_USED_UP = "the server's stored messages have used up reprise.engine.backlogMemory";
    private static final String RESERVED = "is kept for endpoints that hold little";

    private static final long LIMIT_BYTES = 100_000;
    private static final String ORDERS = "orders";

    /** Small messages run out of heap first, and large ones out of quota. */
    enum Limit {
        HEAP(50),
        RESERVE(5_000);

        final int messageBytes;

        Limit(int messageBytes) {
            this.messageBytes = messageBytes;
        }

        MessageBuilder to(String queue) {
            return message(queue, messageBytes).property("JMSXGroupID", "customer");
        }
    }

    MarginTest() {
        super(TestVpn.start(settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES)));
        createStalled(ORDERS);
        reserveATenthOf(1);
    }

    /** Sends to a queue, and settles each message at once, until a send is refused. */
    private Rejected feed(String queue, Limit limit, Consumer<Delivery> settle) {
        ConsumerSession session = broker.consume(queue);
        Rejected refusal = fill(i -> {
            for (Delivery next = receive(session, TestVpn.NOW); next != null; next = receive(session, TestVpn.NOW)) {
                settle.accept(next);
            }
            return limit.to(queue);
        });
        assertThat(refusal.keepsRoom()).isTrue();
        assertThat(usage().memory().usedBytes()).isLessThan(LIMIT_BYTES * 125 / 100);
        assertThat(usage().sizeBytes()).isLessThanOrEqualTo(950_000);
        assertSmallQueueWorks();
        return refusal;
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerThatRejectsEverythingIsRefusedForItsDeadLetters(Limit limit) {
        Rejected refusal =
                feed(STALLED, limit, next -> broker.vpn.reject(next).await().orThrow());

        assertThat(refusal.text()).contains("dead letters on queue '#DEAD_MSG_QUEUE'");
    }

    @ParameterizedTest
    @EnumSource
    void aBacklogCannotGrowForEverThroughASmallQueue(Limit limit) {
        fill(i -> limit.to(STALLED));

        Rejected refusal = feed(
                ORDERS,
                limit,
                next -> broker.vpn
                        .commit(WorkUnit.acknowledging(next)
                                .publish(limit.to(STALLED).build()))
                        .orThrow());

        assertThat(refusal.text())
                .startsWith("queue 'orders' refused: its consumer passes messages on to queue 'invoices'");
        purge(STALLED);
        broker.publish(limit.to(ORDERS).build()).orThrow();
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionThatAddsMoreThanItAcknowledgesIsRefused(Limit limit) {
        fill(i -> limit.to(STALLED));
        broker.publish(limit.to(ORDERS).build()).orThrow();
        WorkUnit unit = WorkUnit.acknowledging(TestVpn.next(broker.consume(ORDERS)))
                .publish(limit.to(STALLED).build())
                .publish(limit.to(ORDERS).build());

        assertThatThrownBy(broker.vpn.commit(unit)::orThrow).hasMessageContaining("queue 'invoices' refused");
    }

    /** Replaces each message of a queue with another, until that is refused. */
    private Rejected passOnUntilRefused(String queue, MessageBuilder result) {
        ConsumerSession session = broker.consume(queue);
        for (long left = broker.spooled(queue); left > 0; left--) {
            WorkUnit unit = WorkUnit.acknowledging(TestVpn.next(session)).publish(result.build());
            if (broker.vpn.commit(unit) instanceof Rejected rejected) {
                return rejected;
            }
        }
        throw new AssertionError("No transaction was refused");
    }

    @Test
    void passingOnEndsAtTwiceTheLimitOfTheHeap() {
        send(10_000, 500, message(ORDERS, 10));

        // A message with a group takes several times the heap of one without.
        Rejected refusal = passOnUntilRefused(ORDERS, message(STALLED, 10).property("JMSXGroupID", "k"));

        assertThat(refusal.text()).startsWith("queue 'invoices' refused").contains(HEAP_USED_UP);
        assertThat(usage().memory().keptBytes()).isBetween(2 * LIMIT_BYTES, 2 * LIMIT_BYTES + 1_000);
        assertSmallQueueWorks();
    }

    @ParameterizedTest
    @CsvSource({"7500,990000", "10000,900000"})
    void aConsumerThatEnlargesItsMessagesLeavesRoomForTheSmallQueue(int resultBytes, long endBytes) {
        send(170, 1, message(ORDERS, 5_000));

        Rejected refusal = passOnUntilRefused(ORDERS, message(STALLED, resultBytes));

        assertThat(refusal.text()).startsWith("queue 'invoices' refused").contains(RESERVED);
        assertThat(usage().sizeBytes()).isBetween(endBytes, endBytes + 30_000).isLessThanOrEqualTo(990_000);
        assertSmallQueueWorks();
    }

    @ParameterizedTest
    @EnumSource
    void aSubscriptionRefusesItsSenderAtALimit(Limit limit) {
        subscribeOffline();

        long confirmed = send(30_000, limit == Limit.HEAP ? 100 : 1, limit.to(OFFLINE));

        assertThat(storedOffline()).isEqualTo(confirmed).isBetween(1L, 29_999L);
        assertThat(alarm(AlarmCode.MESSAGES_DISCARDED)).isEmpty();
        assertSmallQueueWorks();
    }

    @Test
    void aSubscriptionThatAsksToBeSkippedGetsNoMoreOfTheReserveThanAQueue() {
        EndpointSettings skipped = EndpointSettings.clientCreated(TOPIC_ENDPOINT)
                .with(Map.of("rejectMsgToSenderOnDiscardBehavior", "never"));
        broker.createTopicEndpoint(OFFLINE, skipped, OFFLINE);
        fill(i -> message(STALLED, 5_000));

        assertThat(send(200, 1, message(OFFLINE, 5_000))).isEqualTo(200);

        assertThat(usage().sizeBytes()).isEqualTo(925_000);
        assertThat(alarm(AlarmCode.MESSAGES_DISCARDED)).contains(RESERVED);
        assertSmallQueueWorks();
    }

    @Test
    void aRouteTestSaysWhetherASubscriptionInTheReserveGetsTheMessage() {
        subscribeOffline();
        fill(i -> message(STALLED, 5_000));

        send(2, 1, message(OFFLINE, 5_000));
        assertThat(routeToSubscription()).isEqualTo(RouteView.Outcome.RECEIVES);

        send(10, 1, message(OFFLINE, 5_000));
        assertThat(routeToSubscription()).isEqualTo(RouteView.Outcome.REFUSES);
    }

    private RouteView.Outcome routeToSubscription() {
        broker.awaitIdle();
        return broker.administration.testRoute(TopicName.of(OFFLINE)).get(0).outcome();
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerThatHasStoppedReceivingLeavesTheMarginForItsReturn(Limit limit) {
        ConsumerSession session = broker.consume(STALLED);
        broker.drain(session);
        MessageBuilder expiring = message(STALLED, limit.messageBytes).ttlMillis(TTL.toMillis());
        send(20_000, limit == Limit.HEAP ? 500 : 1, expiring);
        expire();

        assertThat(broker.publish(expiring.build())).isInstanceOf(Rejected.class);

        broker.drain(session);
        broker.publish(expiring.build()).orThrow();
    }
}
