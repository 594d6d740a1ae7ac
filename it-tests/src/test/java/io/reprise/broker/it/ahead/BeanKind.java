package io.reprise.broker.it.ahead;

import java.util.List;
import java.util.Locale;

/** The beans of {@link AheadLoad}, each with the bound that docs/guarantees.md gives for what a crash repeats. */
enum BeanKind {
    /** Sends each message on to {@link #RELAYED} in its transaction. */
    RELAY(true, 4, 32),
    RELAYED(true, 4, 32),
    PARALLEL(false, 4, 256),
    ORDERED(false, 1, 20),
    ORDERED_TRANSACTED(true, 1, 20),
    SERIAL(false, 1, 0),
    SERIAL_TRANSACTED(true, 1, 0);

    /** The beans to which the test itself sends. */
    static final List<BeanKind> FED = List.of(RELAY, PARALLEL, ORDERED, ORDERED_TRANSACTED, SERIAL, SERIAL_TRANSACTED);

    final boolean transacted;
    final int sessions;
    final int maxAhead;

    BeanKind(boolean transacted, int sessions, int maxAhead) {
        this.transacted = transacted;
        this.sessions = sessions;
        this.maxAhead = maxAhead;
    }

    String queue() {
        return "ahead-" + name().toLowerCase(Locale.ROOT);
    }

    /** Whether it sets {@code maxUnconfirmedMessages}. The others have the default. */
    boolean asksToRunAhead() {
        return (sessions == 1 || !transacted) && maxAhead > 0;
    }

    /** How many messages one node's bean can have received beyond those whose commits are stored. */
    int bound() {
        return sessions + maxAhead;
    }
}
