package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;

/** Identifies a stored log entry (one commit's row). The {@code nonce} distinguishes entries of the same owner ({@code epoch}). */
record EntryIdentity(long commitNo, long epoch, long nonce) {
    static EntryIdentity of(LogEntry entry) {
        return new EntryIdentity(entry.commitNo(), entry.epoch(), entry.nonce());
    }
}
