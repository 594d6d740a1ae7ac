package io.reprise.broker.it.junit;

import static io.reprise.broker.model.delivery.DeathReason.REDELIVERY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.delivery.DeathReason;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Each assertion must fail for the wrong message, alone and in a chain. */
class AssertionChainTest extends KitFixture {

    @Test
    void everyAssertionAndSelectionCanFail() {
        broker.createQueue("mail/out", "mail/>");
        broker.publish("mail/eu", "hello", Map.of("size", 5));
        assertFails(() -> broker.assertNothingLeft(Duration.ZERO));
        assertFails(() -> now().wasConsumed());
        consume("mail/out");
        context.createProducer().send(context.createTopic("maps"), Map.<String, Object>of("a", 1));

        now().wasPublishedTo("mail/eu", 1).wasConsumed(1).wasAttempted(1);
        assertFails(() -> now().isQueued());
        assertFails(() -> now().wasPublishedTo("mail/us"));
        for (int wrong : new int[] {0, 2}) {
            assertFails(() -> now().wasPublishedTo("mail/eu", wrong));
            assertFails(() -> now().wasConsumed(wrong));
            assertFails(() -> now().wasAttempted(wrong));
        }
        assertFails(() -> now().wasDeadLettered(DeathReason.TTL));
        assertFails(() -> now().wasDeadLettered(RuntimeException.class));
        assertFails(() -> now().on("orders").wasConsumed());
        assertFails(() -> now().withBody("hell").wasConsumed());
        assertFails(() -> now().withBodyContaining("Hell").wasConsumed());
        assertFails(() -> now().withProperty("size", 6).wasConsumed());
        assertFails(() -> now().withCorrelationId("hello").wasConsumed());
        assertFails(() -> now().withBody("").wasPublishedTo("maps"));
    }

    @Test
    void chainFailsIfItsPartsHoldForDifferentMessages() {
        broker.sendToQueue("orders", "good");
        consume("orders");
        deadLetter("bad");
        broker.publish("news", "other");

        now().wasDeadLettered(REDELIVERY).wasAttempted(3);
        assertThatThrownBy(() -> now().wasDeadLettered(REDELIVERY).wasAttempted(1))
                .hasMessageContainingAll("to be dead-lettered for", "and to be attempted once");
        assertFails(() -> now().wasAttempted(1).wasDeadLettered(REDELIVERY));
        assertFails(() -> now().wasConsumed(1).wasAttempted(3));
        assertFails(() -> now().wasConsumed().isQueued());
        assertFails(() -> now().wasPublishedTo("news").wasConsumed());
        assertFails(() -> now().wasConsumed().wasPublishedTo("news", 1));
        assertFails(
                () -> now().wasConsumed().within(Duration.ZERO).withBody("bad").isQueued());
    }

    @Test
    void attemptsAreThoseOfTheQueueWhereTheOutcomeHappened() {
        broker.createQueue("audit", "news");
        broker.createQueue("idle", "news");
        broker.publish("news", "1");
        consume("audit");

        now().wasConsumed().wasAttempted(1).isQueued().wasAttempted(0);
        now().wasConsumed().on("idle").wasAttempted(0);
        assertFails(() -> now().isQueued().wasAttempted(1));
        assertFails(() -> now().isQueued().wasPublishedTo("news").wasAttempted(1));
        assertFails(() -> now().wasAttempted(0).wasConsumed());
    }

    @Test
    void deadLetterDoesNotCountAsUntried() {
        deadLetter("bad");

        now().wasAttempted(3).wasDeadLettered(REDELIVERY).isQueued();
        now().on("#DEAD_MSG_QUEUE").wasAttempted(0);
        assertFails(() -> now().wasAttempted(0));
        assertFails(() -> now().wasDeadLettered(REDELIVERY).wasAttempted(0));
    }

    @Test
    void chainFollowsAMessageThroughItsStates() {
        broker.sendToQueue("orders", "1");
        MessageAssert waiting = now().wasConsumed(0).isQueued().wasAttempted(0);

        consume("orders");

        waiting.wasAttempted(1).wasConsumed();
    }

    @Test
    void chainAcceptsAMessageThatMeetsItsFirstPartLater() {
        broker.sendToQueue("orders", "quick");
        consume("orders");
        MessageAssert consumed = now().wasConsumed();

        broker.sendToQueue("orders", "slow");
        failOnce("slow");
        broker.advance(HOUR);
        consume("orders");

        consumed.wasAttempted(2).wasConsumed(1);
    }

    @Test
    void directAndDelayedPublicationsAreTheMessagesThatReachTheQueue() {
        broker.createQueue("audit", "news/*");
        context.createProducer()
                .setProperty("JMS_Reprise_DeliveryMode", "DIRECT")
                .send(context.createTopic("news/direct"), "1");
        consume("audit");
        context.createProducer().setDeliveryDelay(HOUR.toMillis()).send(context.createTopic("news/late"), "1");
        broker.advance(HOUR);

        now().wasPublishedTo("news/direct", 1).wasConsumed(1);
        now().wasConsumed().wasPublishedTo("news/*", 1);
        now().wasPublishedTo("news/late", 1).on("audit").isQueued();
    }

    @Test
    void aForbiddenPublicationFailsAChainAboutAnotherMessage() {
        broker.publish("invoices/7", "order 7");
        broker.publish("refunds/8", "order 8");

        now().withBody("order 7").wasPublishedTo("invoices/>").wasPublishedTo("refunds/>", 0);
        assertFails(() -> now().wasPublishedTo("invoices/>").wasPublishedTo("refunds/>", 0));
        assertFails(() ->
                now().wasPublishedTo("invoices/>").wasPublishedTo("mail", 0).wasPublishedTo("refunds/>"));
    }

    @Test
    void aChainAboutAForwardedMessageNamesTheRemedy() {
        broker.publish("in", "order 7");
        broker.publish("out", "order 7");

        assertThatThrownBy(() -> now().withBody("order 7").wasPublishedTo("in").wasPublishedTo("out"))
                .hasMessageContaining("begin a new assertThatMessage()");
        assertThatThrownBy(() -> now().withBody("order 7").wasPublishedTo("in").wasPublishedTo("mail"))
                .hasMessageNotContaining("begin a new");
        now().withBody("order 7").wasPublishedTo("out");
    }

    private void deadLetter(String body) {
        broker.sendToQueue("orders", body);
        for (int attempt = 0; attempt < 3; attempt++) {
            failOnce(body);
            broker.advance(HOUR);
        }
    }

    private void consume(String queue) {
        try (JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(transacted.createConsumer(transacted.createQueue(queue)).receive(TIMEOUT_MILLIS))
                    .isNotNull();
            transacted.commit();
        }
    }

    private static void assertFails(ThrowingCallable assertion) {
        assertThatThrownBy(assertion).isInstanceOf(AssertionError.class);
    }
}
