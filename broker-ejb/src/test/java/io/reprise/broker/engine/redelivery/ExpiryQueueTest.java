package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryQueueTest {
    private static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();

    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueues() {
        broker.createQueue("expired");
        broker.createQueue(
                "q",
                TestVpn.queue()
                        .with(Map.of(
                                "respectTtlEnabled",
                                true,
                                "defaultTtl",
                                1_500,
                                "expiryMsgQueue",
                                "expired",
                                "maxRedelivery",
                                1)));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void sendAndWait(long ttlMillis) {
        broker.publish(Message.to(TopicName.queueTopic("q"))
                        .ttlMillis(ttlMillis)
                        .text("m")
                        .build())
                .orThrow();
        passTime();
    }

    private void passTime() {
        broker.clock.advance(Duration.ofSeconds(10));
        broker.backgroundTasks.runAll();
        broker.awaitCommitter();
    }

    @Test
    void expiredAndFailedMessagesGoToDifferentQueues() {
        sendAndWait(0);
        sendAndWait(60_000);
        ConsumerSession session = broker.consume("q");
        session.apply(TestVpn.next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();

        assertThat(broker.spooled("expired"))
                .as("the default applies only to the message without a time to live")
                .isOne();
        assertThat(broker.spooled(DEAD)).isOne();
        assertThat(broker.browse(
                                EndpointKind.QUEUE,
                                "expired",
                                "_AMQ_ORIG_QUEUE = 'jms.queue.q' AND _AMQ_ACTUAL_EXPIRY > 0")
                        .next())
                .isNotNull();
        assertThat(broker.browse(
                                EndpointKind.QUEUE,
                                DEAD,
                                "_AMQ_ORIG_ADDRESS <> 'jms.queue.q' OR _AMQ_ACTUAL_EXPIRY > 0")
                        .next())
                .isNull();
    }

    @Test
    void emptyNameDeletesExpiredMessages() {
        broker.change("q", EndpointAttributes.EXPIRY_MSG_QUEUE, "");

        sendAndWait(0);

        assertThat(List.of(broker.spooled("q"), broker.spooled("expired"), broker.spooled(DEAD)))
                .containsOnly(0L);
    }

    @Test
    void messageIsHeldUntilTheExpiryQueueAcceptsIt() {
        broker.change("expired", EndpointAttributes.INGRESS_ENABLED, false);
        sendAndWait(0);
        assertThat(broker.queueStatistics("q").heldMsgCount()).isOne();

        broker.change("expired", EndpointAttributes.INGRESS_ENABLED, true);
        passTime();

        assertThat(broker.spooled("expired")).isOne();
    }

    private void expireBack(EndpointAttribute<Long> ttl) {
        broker.change("expired", EndpointAttributes.RESPECT_TTL_ENABLED, true);
        broker.change("expired", ttl, 1L);
        broker.change("expired", EndpointAttributes.EXPIRY_MSG_QUEUE, "q");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messageDoesNotCirculateBetweenQueuesThatExpireIntoEachOther(boolean byMaxTtl) {
        expireBack(byMaxTtl ? EndpointAttributes.MAX_TTL : EndpointAttributes.DEFAULT_TTL);
        sendAndWait(0);

        for (int round = 0; round < 3; round++) {
            passTime();
            assertThat(List.of(broker.spooled("q"), broker.spooled("expired"))).containsExactly(0L, 1L);
        }
        assertThat(TestVpn.next(broker.consume("expired"))).isNotNull();
    }

    @Test
    void messageExpiresBackToAQueueThatThenKeepsIt() {
        expireBack(EndpointAttributes.DEFAULT_TTL);
        broker.change("q", EndpointAttributes.DEFAULT_TTL, 0L);
        sendAndWait(1_000);
        assertThat(broker.spooled("expired")).isOne();

        passTime();

        assertThat(broker.spooled("q")).isOne();
    }

    @Test
    void expiryQueueMustBeAnotherQueueThatExists() {
        assertThatThrownBy(() -> broker.change("q", EndpointAttributes.EXPIRY_MSG_QUEUE, "missing"))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> broker.change("q", EndpointAttributes.EXPIRY_MSG_QUEUE, "q"))
                .hasMessageContaining("the queue itself");
    }
}
