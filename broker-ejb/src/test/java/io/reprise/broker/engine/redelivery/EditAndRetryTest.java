package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditAndRetryTest extends QueueFixture {
    private MessageView deadLetter(Message message) {
        broker.publish(message).orThrow();
        messages("q").deadLetter("");
        return messages(DMQ).after(0, 1).get(0);
    }

    private static MessageBuilder order(String topic) {
        return Message.to(TopicName.of(topic))
                .body(BodyKind.TEXT, "jiuce".getBytes(StandardCharsets.UTF_8))
                .property("_AMQ_DUPL_ID", "order-6");
    }

    @Test
    void oneCommitReplacesTheDeadLetterOnItsSourceAlone() {
        broker.createQueue("other", "t");
        MessageView dead = deadLetter(order("t").build());
        long before = broker.lastCommitNo();

        long msgId = messages(DMQ).editAndRetry(dead.msgId(), "juice €");

        assertThat(broker.lastCommitNo()).isEqualTo(before + 1);
        assertThat(drain("other")).containsExactly("jiuce");
        broker.checkpointWholeLog();
        try (TestVpn restarted = broker.restarted()) {
            Delivery delivery = TestVpn.next(restarted.consume("q"));
            assertThat(delivery.msgId()).isEqualTo(msgId);
            assertThat(TestVpn.text(delivery)).isEqualTo("juice €");
            assertThat(delivery.message().topic().text()).isEqualTo("t");
            assertThat(delivery.message().properties())
                    .containsEntry(
                            "RepriseEditedFrom", dead.replicationGroupMsgId().format())
                    .containsEntry("_AMQ_DUPL_ID", "order-6");
            assertThat(restarted.spooled(DMQ)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ingressEnabled", "maxMsgSize", "lastValueKey", "deleted", "disk full"})
    void aRefusedEditLeavesTheDeadLetter(String obstacle) {
        long msgId = deadLetter(order("t").property("key", "a").build()).msgId();
        switch (obstacle) {
            case "ingressEnabled" -> change("q", Map.of(obstacle, false));
            case "maxMsgSize" -> change("q", Map.of(obstacle, 500));
            case "lastValueKey" -> {
                change("q", Map.of(obstacle, "key"));
                broker.publish(
                        Message.to(TopicName.of("t")).property("key", "a").build());
            }
            case "deleted" -> broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
            default -> broker.rows().refuseNextAppend(obstacle);
        }

        assertThatThrownBy(() -> messages(DMQ).editAndRetry(msgId, "x".repeat(600)))
                .hasMessageMatching(".*(cannot be retried|disk full).*");

        assertThat(drain(DMQ)).containsExactly("jiuce");
    }

    @Test
    void onlyASmallDeadLetterWithTextCanBeEdited() {
        long binary = deadLetter(
                        order("t").body(BodyKind.BYTES, new byte[] {-1}).build())
                .msgId();
        deadLetter(order("t").property("_AMQ_DUPL_ID", "order-7").build());
        long text = messages(DMQ).after(binary, 1).get(0).msgId();
        long waiting = publish("tea");

        assertThatThrownBy(() -> messages(DMQ).editAndRetry(binary, "x")).hasMessageContaining("UTF-8 text");
        assertThatThrownBy(() -> messages(DMQ).editAndRetry(text, "x".repeat(256_000)))
                .hasMessageContaining("at most 256000 B");
        assertThatThrownBy(() -> messages("q").editAndRetry(waiting, "x")).hasMessageContaining("not a dead letter");
    }
}
