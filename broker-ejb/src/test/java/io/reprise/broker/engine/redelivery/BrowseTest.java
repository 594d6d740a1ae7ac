package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that browsing returns an endpoint's messages in delivery order and changes nothing. */
class BrowseTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private Browse browse(String selector) {
        return broker.browse(EndpointKind.QUEUE, "q", selector);
    }

    private static List<String> readRemaining(Browse browse) {
        List<String> texts = new ArrayList<>();
        for (StoredMessage next = browse.next(); next != null; next = browse.next()) {
            texts.add(new String(next.message().body(), StandardCharsets.UTF_8) + "#" + next.deliveryCount());
        }
        return texts;
    }

    private void publish(int priority, String text) {
        broker.publish(Message.to(TopicName.of("q"))
                        .priority(priority)
                        .ttlMillis(priority % 2 == 0 ? 600_000 : 0)
                        .text(text)
                        .build())
                .orThrow();
    }

    @Test
    void includesMessagesInFlightAndConsumesNothing() {
        broker.createQueue("q", "q");
        broker.publish("q", "a");
        broker.publish("q", "b");
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();
        next(session);

        assertThat(readRemaining(browse(""))).containsExactly("a#2", "b#1");

        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isEqualTo(1);
        assertThat(broker.queueStatistics("q").bindCount()).isEqualTo(1);
        assertThat(broker.spooled("q")).isEqualTo(2);
        assertThat(TestVpn.nextText(session)).isEqualTo("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JMSCorrelationID = 'c'"})
    void showsAMessageOnlyBetweenItsDeliveryTimeAndItsExpiry(String selector) {
        broker.createQueue("q", queue().with(EndpointAttributes.DELIVERY_DELAY, 1L), "q");
        MessageBuilder message = Message.to(TopicName.of("q")).correlationId("c");
        broker.publish(message.text("plain").build());
        broker.publish(message.text("timed")
                .deliveryTimeMillis(broker.clock.millis() + 2_000)
                .ttlMillis(3_000)
                .build());

        List<List<String>> bySecond = new ArrayList<>();
        for (int second = 0; second < 4; second++) {
            bySecond.add(readRemaining(browse(selector)));
            broker.clock.advance(Duration.ofSeconds(1));
        }

        assertThat(bySecond)
                .containsExactly(List.of(), List.of("plain#1"), List.of("plain#1", "timed#1"), List.of("plain#1"));
    }

    @Test
    void showsAMessageThatWaitsForRedelivery() {
        broker.createQueue("q", queue().with(EndpointAttributes.REDELIVERY_DELAY_ENABLED, true), "q");
        ConsumerSession session = broker.consume("q");
        session.apply(broker.publishAndReceive(session, "q", "a"), DeliveryAction.FAIL);
        broker.awaitCommitter();

        assertThat(readRemaining(browse(""))).containsExactly("a#2");
    }

    @Test
    void hidesAReplayedMessageUntilItsDeliveryTime() {
        ReplayLogs.enable(broker);
        broker.publish(Message.to(TopicName.of("q"))
                .deliveryTimeMillis(broker.clock.millis() + 1_000)
                .text("a")
                .build());
        broker.createQueue("q", "q");
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        await().until(() -> broker.spooled("q") == 1);

        assertThat(readRemaining(browse(""))).isEmpty();
        broker.clock.advance(Duration.ofSeconds(1));
        assertThat(readRemaining(browse(""))).containsExactly("a#1");
    }

    @Test
    void returnsMessagesInDeliveryOrderAcrossPriorities() {
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true)
                        .with(EndpointAttributes.RESPECT_TTL_ENABLED, true),
                "q");
        for (int i = 0; i < 40; i++) {
            publish(i * 7 % 10, "m" + i);
        }
        List<String> browsed = readRemaining(browse(""));

        assertThat(browsed).hasSize(40);
        assertThat(browsed)
                .isEqualTo(broker.drain(broker.consume("q")).stream()
                        .map(text -> text + "#1")
                        .toList());
    }

    @Test
    void readsManyPagesAndContinuesWithNewMessages() {
        broker.createQueue("q", "q");
        List<String> expected = new ArrayList<>();
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < 1_000; i++) {
            unit.publish(message("q", "m" + i));
            expected.add("m" + i + "#1");
        }
        broker.vpn.commit(unit).orThrow();
        Browse browse = browse("");

        assertThat(readRemaining(browse)).isEqualTo(expected);
        assertThat(browse.next()).isNull();
        broker.publish("q", "late");
        assertThat(readRemaining(browse)).containsExactly("late#1");
    }

    @Test
    void returnsOnlyMessagesThatMatchTheSelector() {
        broker.createQueue("q", "q");
        for (int i = 0; i < 10; i++) {
            broker.publish(Message.to(TopicName.of("q"))
                            .property("n", i)
                            .text("m" + i)
                            .build())
                    .orThrow();
        }

        assertThat(readRemaining(browse("n BETWEEN 3 AND 5"))).containsExactly("m3#1", "m4#1", "m5#1");
        assertThatThrownBy(() -> browse("n ="))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_SELECTOR));
    }

    @Test
    void deletingTheEndpointEndsOpenBrowsesAndRejectsNewOnes() {
        broker.createQueue("q", "q");
        broker.publish("q", "a");
        Browse browse = browse("");

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");

        assertThat(browse.next()).isNull();
        assertThatThrownBy(() -> browse(""))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.NOT_FOUND));
    }

    @Test
    void resumesAtTheSamePositionAfterAFailedRead() {
        broker.createQueue("q", "q");
        broker.publish("q", "a");
        broker = broker.restarted();
        Browse browse = browse("");
        broker.script.failNextRead();

        assertThatThrownBy(browse::next)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.DATABASE_UNAVAILABLE));

        assertThat(readRemaining(browse)).containsExactly("a#1");
    }
}
