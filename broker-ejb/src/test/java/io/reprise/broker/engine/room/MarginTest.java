package io.reprise.broker.engine.room;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.memory.SharedRoom;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The work that may go on at a limit cannot take all the room, and the small queue keeps working. */
class MarginTest extends RoomFixture {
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
        DeliverySession session = broker.consume(queue);
        Rejected refusal = fill(i -> {
            for (Delivery next = session.receive(TestVpn.NOW); next != null; next = session.receive(TestVpn.NOW)) {
                settle.accept(next);
            }
            return limit.to(queue);
        });
        assertThat(SharedRoom.refused(refusal.code(), refusal.text())).isTrue();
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

    @ParameterizedTest
    @EnumSource
    void aConsumerThatHasStoppedReceivingLeavesTheMarginForItsReturn(Limit limit) {
        DeliverySession session = broker.consume(STALLED);
        broker.drain(session);
        MessageBuilder expiring = message(STALLED, limit.messageBytes).ttlMillis(TTL.toMillis());
        send(20_000, limit == Limit.HEAP ? 500 : 1, expiring);
        expire();

        assertThat(broker.publish(expiring.build())).isInstanceOf(Rejected.class);

        broker.drain(session);
        broker.publish(expiring.build()).orThrow();
    }
}
