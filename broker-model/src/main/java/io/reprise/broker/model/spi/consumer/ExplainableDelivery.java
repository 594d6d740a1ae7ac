package io.reprise.broker.model.spi.consumer;

/** A delivery whose consumer can say how it ends without an acknowledgement. Thread-safe. */
public interface ExplainableDelivery {
    /** Call it before the delivery fails. The engine adds the client's name, and prefers a recorded exception. */
    void recordEnding(DeliveryEnding ending);
}
