package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;

/** A message delivered to an HTTP client, which settles it by a token that is unique within its consumer. */
record UnsettledMessage(String token, Delivery delivery) {
    int sizeBytes() {
        return delivery.message().sizeBytes();
    }
}
