package io.reprise.broker.ra.jms.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.ra.jms.ClientFixture;
import io.reprise.broker.ra.jms.OutcomeUnknownException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a session's local transaction. */
@Tag("no-linked-rerun")
public class TransactedSessionTest extends ClientFixture {
    private Session session;
    private MessageConsumer consumer;
    private MessageProducer producer;

    @BeforeEach
    void open() throws JMSException {
        put("a", "b");
        session = session(Session.SESSION_TRANSACTED);
        consumer = session.createConsumer(orders);
        producer = session.createProducer(orders);
    }

    @Test
    void commitsReceivesAndSendsAtomically() throws JMSException {
        int before = vpn.committed().size();
        receive(consumer);
        producer.send(session.createTextMessage("c"));
        assertThat(vpn.committed()).hasSize(before);

        session.commit();

        assertThat(vpn.committed()).hasSize(before + 1);
        WorkUnit unit = vpn.committed().get(before);
        assertThat(unit.acknowledgements()).hasSize(1);
        assertThat(unit.publishes()).hasSize(1);
        assertThat(queuedMessages()).isEqualTo("b:0 c:0");
    }

    /** The user is recorded at the send, because another user may commit the work unit. */
    @Test
    void publisherIdIsScopedByTheSendersUsername() throws JMSException {
        broker.shared(Credentials.class, Credentials::new)
                .setCheck((username, password) -> Optional.of(ClientIdentity.inServer(username)));
        try (var ann = factory.createContext("ann", "secret", Session.SESSION_TRANSACTED)) {
            ann.createProducer().send(orders, withPublisherStamp(ann.createTextMessage("c")));

            ann.commit();
        }

        assertThat(vpn.committed()
                        .get(vpn.committed().size() - 1)
                        .publishes()
                        .get(0)
                        .publisher())
                .isEqualTo(new PublisherStamp("gauge-7", 42, "ann"));
    }

    @Test
    void rollbackCountsAnAttemptForReceivesAndDiscardsSends() throws JMSException {
        receive(consumer);
        producer.send(session.createTextMessage("c"));

        session.rollback();

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
        assertThat(receive(consumer)).isEqualTo("a");
    }

    @Test
    void eachRollbackCountsOnce() throws JMSException {
        for (int i = 0; i < 3; i++) {
            assertThat(consumer.receive(TIMEOUT_MILLIS).getIntProperty("JMSXDeliveryCount"))
                    .isEqualTo(i + 1);
            session.rollback();
        }

        assertThat(queuedMessages()).isEqualTo("a:3 b:0");
    }

    @Test
    void rejectedCommitRollsBackWithTheReason() throws JMSException {
        receive(consumer);
        producer.send(session.createTextMessage("c"));
        vpn.script(new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "queue 'orders' is full"));

        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessage("queue 'orders' is full")
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo("queue-quota-exceeded");

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
        receive(consumer);
        session.commit();
        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void commitWithUnknownOutcomeThrowsOutcomeUnknownException() throws JMSException {
        receive(consumer);
        vpn.script(new CommitOutcome.Unknown("database lost"));

        assertThatThrownBy(session::commit)
                .isInstanceOf(OutcomeUnknownException.class)
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo("outcome-unknown");
    }

    @Test
    void emptyCommitDoesNotCallTheEngine() throws JMSException {
        int before = vpn.committed().size();

        session.commit();

        assertThat(vpn.committed()).hasSize(before);
    }

    @Test
    void closingTheSessionRollsBack() throws JMSException {
        receive(consumer);
        producer.send(session.createTextMessage("c"));

        session.close();

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
    }

    @Test
    void commitAcknowledgesMessagesOfAClosedConsumer() throws JMSException {
        receive(consumer);
        consumer.close();

        session.commit();

        connection.close();
        assertThat(queuedMessages()).isEqualTo("b:0");
    }
}
