package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that passed several dead message queues returns to its source, one move per retry. Queue n dead-letters to n + 1. */
class DeadLetterChainTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void eachRetryUndoesOneMoveAcrossRestarts(int moves) {
        deadLetterRepeatedly(moves);

        for (int at = moves; at > 0; at--) {
            broker.checkpointWholeLog();
            broker = broker.restarted();
            assertThat(messages(at).retry("JMS_Reprise_DeathQueue = 'q0'").retried())
                    .isEqualTo(1);
            assertThat(broker.spooled("q" + (at - 1))).isEqualTo(1);
        }

        assertThat(retry(0).stayed()).isEqualTo(Map.of(RetryObstacle.NOT_DEAD, 1L));
        Delivery delivery = next(broker.consume("q0"));
        assertThat(TestVpn.text(delivery)).isEqualTo("m");
        assertThat(delivery.deadLetter()).isEmpty();
        assertThat(delivery.expirationMillis()).isEqualTo(broker.clock.millis() + 5_000);
    }

    @Test
    void aVeryLongChainStillEndsAtTheSource() {
        deadLetterRepeatedly(20);

        for (int at = 20; at > 0; at--) {
            retry(at);
        }

        assertThat(broker.spooled("q0")).isEqualTo(1);
    }

    @Test
    void retriedMessageIgnoresItsOriginalTtlAndCanBeDeadLetteredAgain() {
        deadLetterRepeatedly(2);
        retry(2);
        broker.clock.advance(Duration.ofSeconds(10));
        broker.backgroundTasks.runAll();

        assertThat(messages(1).deadLetter("")).isEqualTo(1);
        retry(2);
        retry(1);

        assertThat(broker.spooled("q0")).isEqualTo(1);
    }

    @Test
    void aCopyOfARetriedMessageGetsItsSendersTimeToLive() {
        deadLetterRepeatedly(1);
        broker.clock.advance(Duration.ofHours(1));
        retry(1);

        messages(1).copyFrom("q0", next(broker.consume("q0")).replicationGroupMsgId());

        assertThat(next(broker.consume("q1")).expirationMillis()).isEqualTo(broker.clock.millis() + 5_000);
    }

    @Test
    void aRetryIsNotReportedAsDeadLettering() {
        deadLetterRepeatedly(2);
        long before = deadLettered();

        retry(2);

        assertThat(deadLettered()).isEqualTo(before);
    }

    @Test
    void aDeletedQueueOnTheWayIsSkipped() {
        deadLetterRepeatedly(2);
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q1", -1);

        retry(2);

        assertThat(broker.spooled("q0")).isEqualTo(1);
    }

    @Test
    void recreatedQueueIsNotTreatedAsTheOriginalSource() {
        deadLetterRepeatedly(2);
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q0", -1);
        broker.createQueue("q0");

        retry(2);

        assertThat(retry(1).stayed()).isEqualTo(Map.of(RetryObstacle.ORIGIN_DELETED, 1L));
    }

    /**
     * Earlier versions stored only the last move. If a retry moved a message back to another dead message queue, they no longer
     * flagged it as a dead letter.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageStoredByAnEarlierReleaseFindsItsSourceByName(boolean retriedOnce) {
        createChain(2);
        long msgId = broker.publish("t", "m").orThrow().firstMsgId();
        MessageSlot slot = Objects.requireNonNull(broker.core().reader().slot(msgId));
        Placement at = new Placement(broker.endpointId(retriedOnce ? "q1" : "q2"), Lanes.backlog(4, 0), 0);
        DeadLetterEvent first = new DeadLetterEvent(DeathReason.REDELIVERY, "q0", 1, 1);
        Alias alias = new Alias(msgId, !retriedOnce, broker.endpointId("q1"), "q1", first);
        var source = Objects.requireNonNull(broker.core().dispatch().endpoint(broker.endpointId("q0")));
        broker.core()
                .write(draft -> {
                    draft.place(slot.movedTo(at, 0, alias));
                    draft.remove(source.ref(msgId, slot.sizeBytes()), Removal.REDELIVERY_LIMIT);
                })
                .await()
                .orThrow();
        broker = broker.restarted();

        retry(2);
        retry(1);

        assertThat(broker.drain(broker.consume("q0"))).containsExactly("m");
    }

    private void createChain(int moves) {
        for (int n = moves; n >= 0; n--) {
            broker.createQueue(
                    "q" + n,
                    queue().with(EndpointAttributes.DEAD_MSG_QUEUE, n == moves ? "" : "q" + (n + 1))
                            .with(EndpointAttributes.RESPECT_TTL_ENABLED, true),
                    n == 0 ? "t" : "unused");
        }
    }

    private void deadLetterRepeatedly(int moves) {
        createChain(moves);
        broker.publish(Message.to(TopicName.of("t")).ttlMillis(5_000).text("m").build());
        for (int n = 0; n < moves; n++) {
            assertThat(messages(n).deadLetter("")).isEqualTo(1);
        }
    }

    private RetryResult retry(int queue) {
        return messages(queue).retry("");
    }

    private EndpointMessages messages(int queue) {
        return broker.administration.messages(EndpointKind.QUEUE, "q" + queue);
    }

    private long deadLettered() {
        broker.awaitCommitter();
        return broker.events.count(EventCode.MESSAGE_DEAD_LETTERED, "default");
    }
}
