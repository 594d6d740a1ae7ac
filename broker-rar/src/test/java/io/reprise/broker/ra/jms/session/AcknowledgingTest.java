package io.reprise.broker.ra.jms.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.ra.jms.ClientFixture;
import io.reprise.broker.ra.jms.OutcomeUnknownException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the acknowledge modes: when a message is consumed, and with which delivery count it returns. */
@Tag("no-linked-rerun")
public class AcknowledgingTest extends ClientFixture {
    @Test
    void autoAcknowledgesEachMessageWhenItIsReceived() throws JMSException {
        put("a", "b");
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);

        assertThat(receive(consumer)).isEqualTo("a");

        connection.close();
        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void synchronousConsumerPrefetchesNothing() throws JMSException {
        put("a", "b", "c");
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);

        assertThat(queuedMessages()).isEqualTo("a:0 b:0 c:0");
        receive(consumer);

        assertThat(queuedMessages()).isEqualTo("b:0 c:0");
    }

    @Test
    void autoAcknowledgeCountsNoAttemptForAMessageThatTheApplicationNeverGot() throws JMSException {
        put("a");
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);
        vpn.script(new CommitOutcome.Rejected(ErrorCode.VPN_DOWN, "stopping"));

        assertThatThrownBy(() -> consumer.receive(TIMEOUT_MILLIS))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("stopping");

        assertThat(queuedMessages()).isEqualTo("a:0");
        assertThat(receive(consumer)).isEqualTo("a");
    }

    @Test
    void dupsOkDoesNotWaitForItsAcknowledgements() throws JMSException {
        put("a", "b");
        vpn.hold();
        MessageConsumer consumer = session(Session.DUPS_OK_ACKNOWLEDGE).createConsumer(orders);

        assertThat(receive(consumer)).isEqualTo("a");
        assertThat(receive(consumer)).isEqualTo("b");
        assertThat(vpn.committed()).hasSize(2);
        vpn.settleAll();

        assertThat(vpn.committed()).hasSize(4);
    }

    /** Returns a DUPS_OK session with two acknowledgements still pending. */
    private Session sessionWithTwoPendingAcks() throws JMSException {
        put("a", "b");
        vpn.hold();
        Session session = session(Session.DUPS_OK_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(orders);
        receive(consumer);
        receive(consumer);
        return session;
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "connection"})
    void closingWaitsForTheAcknowledgementsOfDupsOk(String closed) throws JMSException {
        Session session = sessionWithTwoPendingAcks();
        int before = vpn.committed().size();

        if (closed.equals("session")) {
            session.close();
        } else {
            connection.close();
        }

        assertThat(vpn.committed()).hasSize(before + 2);
    }

    @Test
    void closeStopsWaitingAfterTheFirstFailedAcknowledgement() throws JMSException {
        Session session = sessionWithTwoPendingAcks();
        int before = vpn.committed().size();
        vpn.script(new CommitOutcome.Unknown("database lost"));

        session.close();

        assertThat(vpn.committed()).hasSize(before);
    }

    @Test
    void clientAcknowledgesAllThatTheSessionHasReceivedAtomically() throws JMSException {
        put("a", "b", "c");
        MessageConsumer consumer = session(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders);
        receive(consumer);
        Message second = consumer.receive(TIMEOUT_MILLIS);
        int before = vpn.committed().size();

        second.acknowledge();

        assertThat(vpn.committed()).hasSize(before + 1);
        assertThat(vpn.committed().get(before).acknowledgements()).hasSize(2);
        connection.close();
        assertThat(queuedMessages()).isEqualTo("c:0");
    }

    @Test
    void rejectedAcknowledgementCanBeRetried() throws JMSException {
        put("a");
        MessageConsumer consumer = session(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders);
        Message message = consumer.receive(TIMEOUT_MILLIS);
        vpn.script(new CommitOutcome.Rejected(ErrorCode.VPN_STARTING, "recovering"));

        assertThatThrownBy(message::acknowledge).isInstanceOf(JMSException.class);
        message.acknowledge();

        connection.close();
        assertThat(queuedMessages()).isEmpty();
    }

    @Test
    void acknowledgementWithUnknownOutcomeCountsAFailedAttempt() throws JMSException {
        put("a");
        MessageConsumer consumer = session(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders);
        Message message = consumer.receive(TIMEOUT_MILLIS);
        vpn.script(new CommitOutcome.Unknown("database lost"));

        assertThatThrownBy(message::acknowledge).isInstanceOf(OutcomeUnknownException.class);

        assertThat(queuedMessages()).isEqualTo("a:1");
    }

    @Test
    void receiveReturnsAMessageWhoseAutomaticAcknowledgementMayBeStored() throws JMSException {
        put("a");
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);
        vpn.script(new CommitOutcome.Unknown("the owner failed"));

        assertThat(consumer.receive(TIMEOUT_MILLIS).getJMSRedelivered()).isFalse();
        assertThat(consumer.receive(TIMEOUT_MILLIS).getJMSRedelivered()).isTrue();
    }

    @Test
    void recoverCountsAnAttemptOnlyForReceivedMessages() throws JMSException {
        put("a", "b");
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(orders);
        receive(consumer);

        session.recover();

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
        Message again = consumer.receive(TIMEOUT_MILLIS);
        assertThat(text(again)).isEqualTo("a");
        assertThat(again.getJMSRedelivered()).isTrue();
        assertThat(again.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
    }

    @Test
    void closingTheSessionCountsAnAttemptOnlyForReceivedMessages() throws JMSException {
        put("a", "b");
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        receive(session.createConsumer(orders));

        session.close();

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
    }

    @Test
    void closingTheConnectionCountsAnAttemptForReceivedMessages() throws JMSException {
        put("a");
        receive(session(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders));

        connection.close();

        assertThat(queuedMessages()).isEqualTo("a:1");
        assertThat(requireNonNull(vpn.queue("orders")).openFlows()).isZero();
    }

    @Test
    void messagesOfAClosedConsumerCanStillBeAcknowledged() throws JMSException {
        put("a");
        MessageConsumer consumer = session(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders);
        Message message = consumer.receive(TIMEOUT_MILLIS);

        consumer.close();
        assertThat(queuedMessages()).isEmpty();
        message.acknowledge();

        connection.close();
        assertThat(queuedMessages()).isEmpty();
    }

    @Test
    void individualModeAcknowledgesOnlyOneMessage() throws JMSException {
        put("a", "b");
        MessageConsumer consumer =
                session(AcknowledgeMode.INDIVIDUAL_SESSION_MODE).createConsumer(orders);
        receive(consumer);
        consumer.receive(TIMEOUT_MILLIS).acknowledge();

        connection.close();

        assertThat(queuedMessages()).isEqualTo("a:1");
    }

    @Test
    void receiveBodyWithTheWrongTypeLeavesTheMessageFirstAndUncounted() throws JMSException {
        put("a", "b");
        try (var context = factory.createContext()) {
            var consumer = context.createConsumer(orders);

            assertThatThrownBy(() -> consumer.receiveBody(Integer.class, TIMEOUT_MILLIS))
                    .isInstanceOf(jakarta.jms.MessageFormatRuntimeException.class);

            assertThat(consumer.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("a");
            assertThatThrownBy(() -> consumer.receiveBody(Integer.class, TIMEOUT_MILLIS))
                    .isInstanceOf(jakarta.jms.MessageFormatRuntimeException.class);
        }
        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void preAcknowledgeRemovesAMessageBeforeTheApplicationGetsIt() throws Exception {
        put("a", "b", "c");
        MessageConsumer consumer = session(100).createConsumer(orders);
        BlockingQueue<Message> failed = new LinkedBlockingQueue<>();

        assertThat(receive(consumer)).isEqualTo("a");
        consumer.setMessageListener(message -> {
            failed.add(message);
            throw new IllegalArgumentException("The listener fails");
        });

        assertThat(text(failed.take()) + text(failed.take())).isEqualTo("bc");
        connection.close();
        assertThat(queuedMessages()).isEmpty();
    }

    @Test
    void refusesUnknownAcknowledgeModes() {
        assertThatThrownBy(() -> session(257)).isInstanceOf(JMSException.class).hasMessageContaining("257");
        assertThatThrownBy(() -> factory.createContext(257)).isInstanceOf(jakarta.jms.JMSRuntimeException.class);
    }
}
