package io.reprise.broker.engine.live;

/** What must be selected under the loop's lock before a {@link PolledStream} can continue. */
enum PageNeed {
    /** The next page of the stream's {@link Scan}. */
    SCAN,
    /** The next page of its {@link DirectRange}. */
    DIRECT_RANGE
}
