package io.reprise.broker.engine.slot;

/**
 * A slot as its owner knows it.
 *
 * @param sequence the latest one that the log has resolved; the next lease has the one after it
 */
record Slot(long id, long epoch, long sequence) {
    Slot withEpoch(long raised) {
        return new Slot(id, raised, sequence);
    }

    Slot resolved() {
        return new Slot(id, epoch, sequence + 1);
    }
}
