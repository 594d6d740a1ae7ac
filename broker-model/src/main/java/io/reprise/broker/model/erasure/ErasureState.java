package io.reprise.broker.model.erasure;

import java.util.Locale;

/** The stage of an erasure job. A job never fails: it repeats a step until that succeeds. */
public enum ErasureState {
    /** Reading the log to find the messages. */
    SEARCHING,
    /** Taking them off endpoints, and waiting for those in flight or in a transaction. */
    REMOVING,
    /** Rewriting the rows that hold their bytes. */
    SCRUBBING,
    COMPLETE;

    /** Returns the name in the management API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
