package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.memory.MessageMemory;

/** A message delivered to an HTTP client, which settles it by a token that is unique within its consumer. */
record UnsettledMessage(String token, Delivery delivery) {
    int sizeBytes() {
        return MessageMemory.bytes(delivery.message());
    }
}
