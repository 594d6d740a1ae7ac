package io.reprise.broker.model.spi.consumer;

/**
 * A delivery whose consumer can leave annotations on the message for the next consumers of the same endpoint. The engine
 * does not read them. It keeps them in memory only, until the message leaves the endpoint. Thread-safe.
 */
public interface AnnotatedDelivery {
    /** Returns what earlier consumers left, or an empty array. Do not modify it. */
    byte[] annotations();

    /** Replaces the annotations for later deliveries. Call it before the delivery is settled. */
    void annotate(byte[] annotations);
}
