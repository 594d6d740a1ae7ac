package io.reprise.broker.ra.jms.message;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsMessageIDBuilder;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.policy.JmsMessageIDPolicy;

/**
 * Assigns JMSMessageID on the sender's side: {@code ID:<connection>:<session>:<producer>-<number>}. If the connection has a client id,
 * {@code <connection>} starts with a hash of it. The id thus records where a message came from, and {@code noLocal} is a selector on it.
 * Durable subscriptions store that selector, so the hash must never change.
 */
public final class MessageIds implements JmsMessageIDPolicy {
    private final JmsConnectionInfo connection;

    public MessageIds(JmsConnectionInfo connection) {
        this.connection = connection;
    }

    /**
     * Returns the selector for messages that were not published by this connection or, for a durable subscription, by
     * any connection with its client id [JMS 3.1 §8.3.1, §8.3.3].
     */
    public static String noLocalSelector(JmsConnectionInfo connection, boolean durable) {
        String origin = durable ? prefix(connection) : prefix(connection) + connection.getId() + ":";
        return "JMSMessageID IS NULL OR JMSMessageID NOT LIKE '" + origin + "%'";
    }

    @Override
    public JmsMessageIDPolicy copy() {
        return this;
    }

    @Override
    public JmsMessageIDBuilder getMessageIDBuilder(JmsSession session, JmsDestination destination) {
        String prefix = prefix(connection);
        return (producerId, sequence) -> prefix + producerId + '-' + sequence;
    }

    private static String prefix(JmsConnectionInfo connection) {
        if (!connection.isExplicitClientID()) {
            return "ID:";
        }
        UUID hash = UUID.nameUUIDFromBytes(connection.getClientId().getBytes(StandardCharsets.UTF_8));
        return "ID:" + HexFormat.of().toHexDigits(hash.getLeastSignificantBits()) + "-";
    }
}
