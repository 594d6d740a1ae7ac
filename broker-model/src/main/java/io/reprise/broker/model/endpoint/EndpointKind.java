package io.reprise.broker.model.endpoint;

/** The kinds of endpoint. */
public enum EndpointKind {
    /** Receives messages that are sent to its name or match its subscriptions. */
    QUEUE("queue"),
    /** Has one subscription, and serves a topic subscriber. */
    TOPIC_ENDPOINT("topic endpoint");

    private final String text;

    EndpointKind(String text) {
        this.text = text;
    }

    /** Returns the name used in error and log messages, e.g. {@code queue}. */
    public String text() {
        return text;
    }
}
