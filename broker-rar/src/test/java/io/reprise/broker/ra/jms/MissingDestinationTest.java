package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.ra.fake.Xids;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction survives a send to a destination that does not exist, and the deletion of a temporary one. */
@Tag("no-linked-rerun")
class MissingDestinationTest extends ClientFixture {

    @ParameterizedTest
    @ValueSource(strings = {"queue", "temporary queue", "temporary topic"})
    void theSendThrowsAndTheTransactionCommits(String kind) throws JMSException {
        Session session = session(Session.SESSION_TRANSACTED);
        Destination missing;
        try (Connection requester = factory.createConnection()) {
            missing = destination(kind, requester);
        }
        MessageProducer producer = session.createProducer(null);

        producer.send(orders, session.createTextMessage("before"));
        assertThatThrownBy(() -> producer.send(missing, session.createMessage()))
                .isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> producer.send(missing, session.createMessage(), new Unused()))
                .isInstanceOf(InvalidDestinationException.class);
        producer.send(orders, session.createTextMessage("after"));
        session.commit();

        assertThat(queuedMessages()).isEqualTo("before:0 after:0");
    }

    @ParameterizedTest
    @CsvSource({"temporary queue, 1", "temporary topic, 1", "temporary queue, 300000", "temporary queue, 31000000"})
    void aDeletionBeforeTheCommitDoesNotFailIt(String kind, int replyBytes) throws JMSException {
        Session session = session(Session.SESSION_TRANSACTED);
        try (Connection requester = factory.createConnection()) {
            reply(session, destination(kind, requester), replyBytes);
        }

        session.commit();

        assertThat(queuedMessages()).isEqualTo("work:0");
    }

    @ParameterizedTest
    @CsvSource({"temporary queue, false", "temporary queue, true", "temporary topic, false", "temporary topic, true"})
    void aDeletionDoesNotFailEitherPhase(String kind, boolean afterPrepare) throws Exception {
        Xid xid = Xids.of("reply");
        try (XAConnection responder = factory.createXAConnection()) {
            XASession session = responder.createXASession();
            XAResource resource = session.getXAResource();
            try (Connection requester = factory.createConnection()) {
                resource.start(xid, XAResource.TMNOFLAGS);
                reply(session, destination(kind, requester), 1);
                resource.end(xid, XAResource.TMSUCCESS);
                if (afterPrepare) {
                    resource.prepare(xid);
                }
            }
            if (!afterPrepare) {
                resource.prepare(xid);
            }
            resource.commit(xid, false);
        }

        assertThat(queuedMessages()).isEqualTo("work:0");
    }

    private void reply(Session session, Destination replyTo, int bytes) throws JMSException {
        session.createProducer(replyTo).send(session.createTextMessage("x".repeat(bytes)));
        session.createProducer(orders).send(session.createTextMessage("work"));
    }

    /** Returns the destination as a responder gets it, without a reference to its connection. */
    private static Destination destination(String kind, Connection requester) throws JMSException {
        Session session = requester.createSession();
        return switch (kind) {
            case "temporary queue" ->
                new RepriseTemporaryQueue(session.createTemporaryQueue().getQueueName(), null);
            case "temporary topic" ->
                new RepriseTemporaryTopic(session.createTemporaryTopic().getTopicName(), null);
            default -> session.createQueue("missing");
        };
    }

    private static final class Unused implements CompletionListener {
        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception exception) {}
    }
}
