package io.reprise.broker.model.spi.consumer;

/** How a consumer settles a delivery. */
public enum Outcome {
    /** Acknowledges the message and removes it from its endpoint. */
    ACCEPT,
    /** Returns the message to its endpoint without counting an attempt. */
    RELEASE,
    /** Counts an attempt. The message is redelivered, or dead-lettered at its limit. */
    FAIL,
    /** Dead-letters the message now. If that is impossible, the effect is that of {@link #FAIL}. */
    REJECT
}
