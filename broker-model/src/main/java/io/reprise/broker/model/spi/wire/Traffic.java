package io.reprise.broker.model.spi.wire;

import java.util.concurrent.atomic.LongAdder;

/** Counts the traffic received and sent on one connection, or on all connections of a protocol. Thread-safe. */
public record Traffic(
        LongAdder receivedMessages, LongAdder sentMessages, LongAdder receivedBytes, LongAdder sentBytes) {
    public Traffic() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
