package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;

/**
 * Identifies the entry stored under a commit number.
 *
 * @param epoch the ownership epoch that wrote the entry
 * @param nonce distinguishes entries of the same epoch
 */
record SlotMark(long commitNo, long epoch, long nonce) {
    static SlotMark of(LogEntry entry) {
        return new SlotMark(entry.commitNo(), entry.epoch(), entry.nonce());
    }
}
