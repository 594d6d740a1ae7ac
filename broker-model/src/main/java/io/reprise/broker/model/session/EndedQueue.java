package io.reprise.broker.model.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/**
 * The record which says that an MQTT queue has missed a message, so that its sessions must end. The engine stores it before that message is
 * confirmed, and the listener removes it after the queue. Its key is the queue's name, and its value the reason.
 */
public final class EndedQueue {
    /** With the queue's name, it forms the record's session id. No client id can contain U+0000 [MQTT-1.5.4-2]. */
    public static final String ID_PREFIX = "ended\0";

    private EndedQueue() {}

    public static SessionChange mark(String queueName, String reason) {
        return new SessionChange(ID_PREFIX + queueName, queueName, reason.getBytes(UTF_8));
    }

    public static SessionChange clear(String queueName) {
        return SessionChange.removeAll(ID_PREFIX + queueName);
    }

    /** Returns why the queue refused a message; empty if it has no such record. */
    public static Optional<String> reason(SessionRecords records, String queueName) {
        return Optional.ofNullable(records.of(ID_PREFIX + queueName).get(queueName))
                .map(reason -> new String(reason, UTF_8));
    }
}
