package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;

/** Identifies a stored entry. The {@code nonce} distinguishes entries of the same ownership epoch. */
record EntryIdentity(long commitNo, long epoch, long nonce) {
    static EntryIdentity of(LogEntry entry) {
        return new EntryIdentity(entry.commitNo(), entry.epoch(), entry.nonce());
    }
}
