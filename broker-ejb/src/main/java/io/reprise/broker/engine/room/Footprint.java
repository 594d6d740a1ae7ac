package io.reprise.broker.engine.room;

/**
 * What some messages take.
 *
 * @param sizeBytes their size, as quotas count it
 * @param heapBytes their heap, without their part of the log's index
 */
record Footprint(long messages, long sizeBytes, long heapBytes) {
    static final Footprint NONE = new Footprint(0, 0, 0);

    Footprint plus(Footprint other) {
        return new Footprint(messages + other.messages, sizeBytes + other.sizeBytes, heapBytes + other.heapBytes);
    }

    Footprint negated() {
        return new Footprint(-messages, -sizeBytes, -heapBytes);
    }
}
