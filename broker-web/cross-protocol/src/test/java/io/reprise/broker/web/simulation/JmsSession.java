package io.reprise.broker.web.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.List;
import javax.transaction.xa.XAException;

/** Sends and receives on one connection of a {@link JmsClient}, and records the outcomes that the library reports. */
final class JmsSession {
    private static final int RECEIVE_MILLIS = 30;

    /** The history has no headers for a larger XA transaction that is decided after a restart. */
    private static final int MAX_XA_BODY_BYTES = 30_000;

    enum Mode {
        AUTO(Session.AUTO_ACKNOWLEDGE),
        LISTENER(Session.AUTO_ACKNOWLEDGE),
        DUPS_OK(Session.DUPS_OK_ACKNOWLEDGE),
        CLIENT(Session.CLIENT_ACKNOWLEDGE),
        TRANSACTED(Session.SESSION_TRANSACTED),
        XA(Session.SESSION_TRANSACTED);

        private final int sessionMode;

        Mode(int sessionMode) {
            this.sessionMode = sessionMode;
        }

        static List<Mode> of(JmsLibrary library) {
            return library == JmsLibrary.QPID
                    ? List.of(AUTO, LISTENER, DUPS_OK, CLIENT, TRANSACTED)
                    : List.of(AUTO, LISTENER, DUPS_OK, CLIENT, TRANSACTED, XA, XA);
        }

        boolean acknowledgesInReceive() {
            return this == AUTO || this == DUPS_OK;
        }
    }

    private final JmsClient client;
    private final Dice dice;
    private final JmsLibrary.Options options;
    private final Mode mode;
    private final String endpoint;
    private final Session session;
    private final Session sendingSession;
    private final MessageConsumer consumer;
    private final MessageProducer producer;
    private final boolean usesCompletionListener;

    JmsSession(JmsClient client, Connection connection, JmsLibrary.Options options, Mode mode, String endpoint)
            throws JMSException {
        this.client = client;
        this.options = options;
        this.mode = mode;
        this.endpoint = endpoint;
        dice = client.dice;
        usesCompletionListener = options.callsBack() && dice.percent(30);
        session = mode == Mode.XA
                ? ((XAConnection) connection).createXASession()
                : connection.createSession(mode.sessionMode);
        // Artemis's client throws the refusal of an asynchronous send from any call of that session
        // [docs/core-protocol.md].
        boolean sendsApart = client.library == JmsLibrary.ARTEMIS
                && mode.acknowledgesInReceive()
                && (usesCompletionListener || !options.blocksOnSend());
        sendingSession = mode == Mode.LISTENER || sendsApart ? connection.createSession() : session;
        producer = sendingSession.createProducer(null);
        consumer = endpoint.equals(client.subscription)
                ? JmsClient.durableConsumer(session)
                : session.createConsumer(session.createQueue(endpoint), client.misbehaves(15) ? Vpn.SELECTOR : null);
        if (mode == Mode.LISTENER) {
            consumer.setMessageListener(this::onMessage);
        }
    }

    void step() throws JMSException, XAException {
        switch (mode) {
            case AUTO, DUPS_OK -> receiveAutomatically();
            case LISTENER -> dice.pause(RECEIVE_MILLIS);
            case CLIENT -> receiveAndAcknowledge();
            case TRANSACTED -> transact();
            case XA -> client.xaLog.transact(((XASession) session).getXAResource(), this::work);
        }
        if (mode.sessionMode != Session.SESSION_TRANSACTED) {
            for (int left = dice.below(4); left > 0 && client.round.maySend(); left--) {
                sendAlone();
            }
        }
    }

    private void onMessage(Message message) {
        try {
            Unit unit = client.newUnit();
            client.received(unit, endpoint, body(message));
            unit.submitted();
        } catch (JMSException e) {
            throw new JMSRuntimeException("The body is unreadable", null, e);
        }
    }

    private void receiveAutomatically() throws JMSException {
        Unit unit = client.newUnit();
        unit.submitted();
        receive(unit, 20);
    }

    private void receiveAndAcknowledge() throws JMSException {
        Unit unit = client.newUnit();
        Message last = receive(unit, 1 + dice.below(8));
        if (last != null && client.misbehaves(20)) {
            client.note("recovers");
            session.recover();
        } else if (last != null) {
            unit.submitted();
            last.acknowledge();
            if (client.library == JmsLibrary.IN_PROCESS) {
                unit.confirmed();
            }
        }
    }

    private void transact() throws JMSException {
        Unit unit = client.newUnit();
        work(unit);
        if (client.misbehaves(20)) {
            client.note("rolls back");
            session.rollback();
            return;
        }
        try {
            unit.submitted();
            session.commit();
            unit.confirmed();
            client.note("committed");
        } catch (TransactionRolledBackException e) {
            client.note("was rolled back: " + e);
            // After a reconnection, the libraries also report a commit whose answer was lost as a rollback.
            if (!options.reconnects()) {
                unit.refused();
            } else if (client.library == JmsLibrary.QPID) {
                throw e; // Its consumer can now repeat prefetched messages [docs/amqp.md].
            }
        }
    }

    private void work(Unit transaction) throws JMSException {
        receive(transaction, 1 + dice.below(8));
        for (int left = dice.below(4); left > 0 && client.round.maySend(); left--) {
            send(transaction, null);
        }
    }

    /** Returns the last message, or null. */
    private Message receive(Unit unit, int maxMessages) throws JMSException {
        Message last = null;
        for (int i = 0; i < maxMessages; i++) {
            Message message = consumer.receive(RECEIVE_MILLIS);
            if (message == null) {
                break;
            }
            client.received(unit, endpoint, body(message));
            last = message;
        }
        return last;
    }

    private String body(Message message) throws JMSException {
        try {
            return message instanceof TextMessage text
                    ? text.getText()
                    : new String(message.getBody(byte[].class), UTF_8);
        } catch (JMSException | RuntimeException e) {
            // Artemis's client streams a large body after it has acknowledged the message.
            if (client.library == JmsLibrary.ARTEMIS && mode.acknowledgesInReceive()) {
                client.round.ledger.receiveInterrupted(endpoint);
            }
            throw new JMSException("The body of " + message.getJMSCorrelationID() + " is unreadable: " + e);
        }
    }

    private void sendAlone() throws JMSException {
        Unit unit = client.newUnit();
        unit.repeatable = options.reconnects();
        unit.submitted();
        try {
            send(unit, usesCompletionListener ? new Confirmation(client, unit) : null);
            if (options.blocksOnSend() && !usesCompletionListener) {
                unit.confirmed();
            }
        } catch (JMSException e) {
            if (!(e.getErrorCode() + e.getMessage())
                    .matches("(?s).*(quota-exceeded|message-too-big|low-priority-rejected).*")) {
                throw e;
            }
            client.note("was refused: " + e);
            if (options.blocksOnSend() && !usesCompletionListener && !unit.repeatable) {
                unit.refused();
            }
        }
    }

    private void send(Unit unit, CompletionListener listener) throws JMSException {
        SentMessage sent = client.drawMessage(
                unit, dice.oneOf(Vpn.DESTINATIONS), mode == Mode.XA ? MAX_XA_BODY_BYTES : Integer.MAX_VALUE);
        Destination destination = sent.queue().isPresent()
                ? sendingSession.createQueue(sent.queue().get())
                : sendingSession.createTopic(sent.topic());
        Message message = dice.percent(50) ? sendingSession.createTextMessage(sent.body()) : bytesMessage(sent.body());
        message.setJMSCorrelationID(sent.key());
        message.setIntProperty("k", sent.k());
        message.setStringProperty("JMSXGroupID", sent.group());
        if (listener == null) {
            producer.send(destination, message, DeliveryMode.PERSISTENT, sent.priority(), sent.ttlMillis());
        } else {
            producer.send(destination, message, DeliveryMode.PERSISTENT, sent.priority(), sent.ttlMillis(), listener);
        }
    }

    private Message bytesMessage(String body) throws JMSException {
        BytesMessage message = sendingSession.createBytesMessage();
        message.writeBytes(body.getBytes(UTF_8));
        return message;
    }

    private record Confirmation(Client client, Unit unit) implements CompletionListener {
        @Override
        public void onCompletion(Message message) {
            client.note("was called back for " + unit.sends.get(0).key());
            unit.confirmed();
        }

        @Override
        public void onException(Message message, Exception failure) {
            client.note("was called back for " + unit.sends.get(0).key() + " with " + failure);
        }
    }
}
