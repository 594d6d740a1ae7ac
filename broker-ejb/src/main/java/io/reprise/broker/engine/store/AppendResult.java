package io.reprise.broker.engine.store;

import org.jspecify.annotations.Nullable;

/** The outcome of writing a log entry (one commit's row). The human-readable {@code reason} is null if it was committed. */
public record AppendResult(Kind kind, @Nullable String reason) {
    public enum Kind {
        /** The row is on disk. */
        COMMITTED,
        /**
         * Another owner has taken the commit number or the VPN, so nothing more can be written. The entry may have been
         * stored and already reclaimed by the new owner, so its operations must be reported as unknown.
         */
        FENCED,
        /** The database definitely rejected the entry. An empty entry has taken its commit number. */
        REFUSED,
        /** The retries were stopped while the outcome was unknown. */
        ABANDONED
    }

    private static final AppendResult COMMITTED = new AppendResult(Kind.COMMITTED, null);

    public static AppendResult committed() {
        return COMMITTED;
    }

    public static AppendResult of(Kind kind, String reason) {
        return new AppendResult(kind, reason);
    }
}
