package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;

/**
 * A message that was delivered to an HTTP client.
 *
 * @param token the token with which the client settles the message; unique within its consumer
 */
record UnsettledMessage(String token, Delivery delivery) {
    int sizeBytes() {
        return delivery.message().sizeBytes();
    }
}
