package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;

/**
 * Identifies the entry stored under a commit number.
 *
 * @param epoch the ownership epoch that wrote the entry
 * @param nonce distinguishes entries of the same epoch
 */
record EntryIdentity(long commitNo, long epoch, long nonce) {
    static EntryIdentity of(LogEntry entry) {
        return new EntryIdentity(entry.commitNo(), entry.epoch(), entry.nonce());
    }
}
