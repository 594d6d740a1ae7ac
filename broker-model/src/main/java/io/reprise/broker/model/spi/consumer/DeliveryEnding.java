package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.ErrorText;
import java.util.Optional;
import java.util.stream.Stream;

/** How a consumer ended a delivery that failed. It stands in for the cause where the broker cannot see the consumer's exception. */
public enum DeliveryEnding {
    ROLLED_BACK("had its transaction rolled back"),
    RECOVERED("recovered its session without acknowledging the message"),
    CLOSED("was closed without acknowledging the message"),
    CONNECTION_LOST("lost its connection while it had the message"),
    REJECTED("rejected the message"),
    FAILED("returned the message as failed");

    private final String text;

    DeliveryEnding(String text) {
        this.text = text;
    }

    /** Returns what an adapter passes to {@code Delivery.recordFailure}. The engine adds the client's name. */
    public DeliveryFailure report() {
        return new DeliveryFailure("", "The client " + text);
    }

    public DeliveryFailure by(String clientName) {
        return new DeliveryFailure("", "Client '" + ErrorText.truncate(clientName) + "' " + text);
    }

    /** Returns nothing for an exception or a webhook's failure. */
    public static Optional<DeliveryEnding> of(DeliveryFailure failure) {
        return Stream.of(values())
                .filter(ending ->
                        failure.exceptionClass().isEmpty() && failure.message().endsWith(ending.text))
                .findFirst();
    }
}
