package io.reprise.broker.model.erasure;

/** Where an erasure finds a message. It counts once for each endpoint that holds it. The ordinals are stored. */
public enum ErasurePlace {
    /** Waiting or in flight on an endpoint, unless one of the next four places applies. */
    BACKLOG("backlog"),
    /** In a backlog that a replay has set aside. */
    SET_ASIDE("setAside"),
    /** Waiting for a delivery time or a redelivery delay. */
    DELAYED("delayed"),
    /** On a dead message queue, with its exception. */
    DEAD_LETTER("deadLetter"),
    /** On the queue of an MQTT session, or copied by it while being delivered as a retained message. */
    MQTT_SESSION("mqttSession"),
    /** The will of an MQTT session. */
    WILL("will"),
    REPLAY_LOG("replayLog"),
    /** The retained message of a topic. */
    SNAPSHOT("snapshot"),
    /** Among the recent messages that are kept for live subscribers. */
    SUBJECT_HISTORY("subjectHistory"),
    /** With a body that is stored in separate rows. */
    LARGE_BODY("largeBody"),
    /** With a group, duplicate id, schedule key or last-value key. */
    KEYS("keys"),
    /** Sent in a prepared XA transaction, or in a shared transaction that is committing. */
    TRANSACTION("transaction"),
    /** With headers or exception texts in the message history. */
    MESSAGE_HISTORY("messageHistory"),
    /** No longer needed anywhere, but not yet deleted from the log. */
    UNRECLAIMED("unreclaimed");

    private final String text;

    ErasurePlace(String text) {
        this.text = text;
    }

    /** Returns the name in the management API. */
    public String text() {
        return text;
    }
}
