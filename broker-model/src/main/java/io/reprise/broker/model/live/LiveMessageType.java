package io.reprise.broker.model.live;

/** Why a live subscriber (one without a queue) receives a message. The constant names also appear in the HTTP API. */
public enum LiveMessageType {
    /** A newly published message. */
    UPDATE,
    /** The topic's newest retained message at the time of subscribing. */
    SNAPSHOT,
    /** A message that the subscriber missed while it was disconnected. */
    RECOVERED,
    /** One of the topic's recent messages, which the subscriber requested. */
    HISTORICAL
}
