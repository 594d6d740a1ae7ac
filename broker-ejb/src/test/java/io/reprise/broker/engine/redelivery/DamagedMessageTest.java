package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.management.RetryResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that damage affects only the damaged message, which can be listed and deleted [LOG.md L11]. */
class DamagedMessageTest extends QueueFixture {
    enum Part {
        HEAD,
        BODY
    }

    @ParameterizedTest
    @EnumSource
    @ExpectsBackgroundError("does not match its checksum")
    void isHeldWhileTheNextMessageIsDelivered(Part part) {
        long damaged = publishDamagedAndIntact(part);

        assertThat(drain("q")).containsExactly("intact");

        assertThat(messages("q").message(damaged).orElseThrow())
                .returns(MessageState.HELD, MessageView::state)
                .returns("damaged", MessageView::heldReason)
                .returns(part == Part.HEAD ? "" : "t", MessageView::topic);
    }

    @ParameterizedTest
    @EnumSource
    void isSkippedByABrowser(Part part) {
        publishDamagedAndIntact(part);

        Browse browse = broker.browse(QUEUE, "q", "");

        assertThat(Objects.requireNonNull(browse.next()).message().body())
                .asString()
                .isEqualTo("intact");
        assertThat(browse.next()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void canOnlyBeDeleted(Part part) {
        long damaged = publishDamagedAndIntact(part);

        for (MessageAction action : List.of(new MessageAction.DeadLetter(), new MessageAction.Move(DMQ))) {
            assertFails(
                    ErrorCode.NOT_ALLOWED,
                    () -> messages("q").act(damaged, action, Duration.ZERO),
                    "can only be deleted");
        }
        assertThat(messages("q").deadLetter("")).isOne();
        assertThat(messages("q").delete("JMSPriority >= 0")).isZero();
        assertThat(broker.messageIdsOn("q")).containsExactly(damaged);

        messages("q").deleteOne(damaged);
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void isCountedAsDamagedByARetry(Part part) {
        long original = publish("damaged");
        messages("q").deadLetter("");
        long letter = messages(DMQ).after(0, 1).get(0).msgId();
        publish("intact");
        messages("q").deadLetter("");
        // A dead letter has its own head, and shares the body of its original.
        damage(part, part == Part.HEAD ? letter : original);

        assertThat(messages(DMQ).retry("")).isEqualTo(new RetryResult(1, Map.of(RetryObstacle.DAMAGED, 1L)));
        assertThat(messages(DMQ).retry("JMSPriority >= 0")).isEqualTo(new RetryResult(0, Map.of()));
        assertThat(drain("q")).containsExactly("intact");
    }

    @Test
    void doesNotStopTheEvictionOfLaterMessages() {
        change("q", Map.of("maxMsgSpoolBytes", 2_000, "overflowPolicy", "discardOld"));
        long damaged = publish("damaged");
        publish("a".repeat(1_200));
        Faults.damageHead(broker, damaged);

        long newest = publish("b".repeat(1_200));

        soon().untilAsserted(() -> assertThat(broker.messageIdsOn("q")).containsExactly(damaged, newest));
        assertThat(broker.spooled(DMQ)).isOne();
    }

    private long publishDamagedAndIntact(Part part) {
        long damaged = publish("damaged");
        publish("intact");
        damage(part, damaged);
        return damaged;
    }

    private void damage(Part part, long msgId) {
        switch (part) {
            case HEAD -> Faults.damageHead(broker, msgId);
            case BODY -> Faults.damageBody(broker, msgId);
        }
    }
}
