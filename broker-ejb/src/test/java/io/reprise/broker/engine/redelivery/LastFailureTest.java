package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LastFailureTest {
    private static final String DMQ = "#DEAD_MSG_QUEUE";

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void publish() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("maxRedelivery", 2, "accessType", "non-exclusive")), "t");
        broker.publish(Message.to(TopicName.of("t")).build());
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    private Optional<String> lastFailure(String queue) {
        return messages(queue).after(0, 1).get(0).lastFailure().map(DeliveryFailure::message);
    }

    private void fail(String message) {
        fail(new DeliveryFailure("shop.OrderException", message));
    }

    private void fail(DeliveryFailure failure) {
        try (ConsumerSession session = broker.consume("q")) {
            Delivery delivery = TestVpn.next(session);
            delivery.recordFailure(failure);
            session.apply(delivery, DeliveryAction.FAIL);
            broker.awaitCommitter();
        }
    }

    @Test
    void aDeadLetterKeepsTheLastExceptionAcrossARestart() {
        fail("first");
        assertThat(lastFailure("q")).contains("first");
        fail("second");

        broker = broker.restarted();

        assertThat(lastFailure(DMQ)).contains("second");
    }

    @Test
    void aWebhooksFailureIsKeptWhateverItsWords() {
        fail(DeliveryFailure.ofWebhook("The shop rejected the message", 422, ""));

        assertThat(lastFailure("q")).contains("The shop rejected the message");
    }

    @Test
    void aRetriedMessageStartsWithoutAnException() {
        fail("first");
        messages("q").deadLetter("");
        assertThat(lastFailure(DMQ)).contains("first");

        messages(DMQ).retry("");
        assertThat(lastFailure("q")).isEmpty();
        fail("second");
        fail("third");

        assertThat(lastFailure(DMQ)).contains("third");
    }

    @Test
    void longAndMalformedTextIsStoredBounded() {
        fail("first");
        fail("\uD800" + "x".repeat(100_000));

        broker = broker.restarted();

        assertThat(lastFailure(DMQ)).contains("?" + "x".repeat(498) + "…");
    }

    @Test
    void theLargestFailuresOfAFullBatchFitIntoOneEntry() {
        String text = "€".repeat(5_000);
        String frames = ("€".repeat(20) + "\n").repeat(500);
        List<DeliveryFailure.Cause> causes = IntStream.range(0, 9)
                .mapToObj(i -> new DeliveryFailure.Cause(i + text, text, frames))
                .toList();
        DeliveryFailure failure = new DeliveryFailure(text, text, frames, causes, 500, text);

        assertThat(failure.causes())
                .map(cause -> cause.exceptionClass().charAt(0))
                .containsExactly('0', '1', '2', '8');
        fail(failure);
        fail(failure);
        int entryBytes = broker.rows().log().stream()
                .mapToInt(entry -> entry.head().length)
                .max()
                .orElseThrow();
        broker = broker.restarted();

        assertThat(entryBytes).isLessThan(Math.min(15_000, failure.maxStoredBytes()));
        assertThat(messages(DMQ).after(0, 1).get(0).lastFailure()).contains(failure);
    }

    @Test
    void withoutAnExceptionTheCauseSaysHowTheClientEndedTheDelivery() {
        closeWithMessage("q");
        assertThat(lastFailure("q").orElseThrow()).matches("Client '.+' was closed without acknowledging the message");

        broker.vpn.reject(TestVpn.next(broker.consume("q"))).await().orThrow();
        closeWithMessage(DMQ);

        assertThat(lastFailure(DMQ).orElseThrow()).endsWith("rejected the message");
    }

    @Test
    void anEndingDoesNotHideAnException() {
        fail("first");

        closeWithMessage("q");

        assertThat(lastFailure(DMQ)).contains("first");
    }

    private void closeWithMessage(String queue) {
        try (ConsumerSession session = broker.consume(queue)) {
            TestVpn.next(session);
        }
        broker.awaitCommitter();
    }
}
