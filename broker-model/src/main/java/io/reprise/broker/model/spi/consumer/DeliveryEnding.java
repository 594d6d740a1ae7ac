package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.ErrorText;

/**
 * How a consumer ended a delivery that failed. It stands in for the cause where the broker cannot see the consumer's exception.
 */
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

    public DeliveryFailure by(String clientName) {
        return new DeliveryFailure("", "Client '" + ErrorText.truncate(clientName) + "' " + text);
    }
}
