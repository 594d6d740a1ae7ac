package io.reprise.broker.engine.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.Collection;
import java.util.function.Predicate;

/**
 * Counts one subscriber's buffered messages against the memory budget. Subscribers share a message's content. Guarded
 * by the subscriber's monitor.
 */
final class BufferMemoryUsage {
    /** Buffer entries are counted in blocks, so that a subscriber that keeps up changes no broker-wide counter. */
    private static final int BLOCK_MESSAGES = 128;

    private static final int BLOCK_BYTES = 8 * BLOCK_MESSAGES;
    private static final int SELECTED_BYTES = 64;

    private final MemoryAccount account;
    private int updates;
    private long selected;

    BufferMemoryUsage(MemoryAccount account) {
        this.account = account;
    }

    void add(Update update) {
        account.hold(update.content().charge());
        if (++updates % BLOCK_MESSAGES == 0) {
            chargeReferences();
        }
    }

    /** Stops counting an update; {@code taken} is false if it was discarded instead of received. */
    void remove(Update update, boolean taken) {
        if (updates-- % BLOCK_MESSAGES == 0) {
            chargeReferences();
        }
        account.drop(update.content().charge(), taken);
    }

    /** Removes the unwanted updates from a collection, and stops counting them. */
    void discardIf(Collection<Update> updates, Predicate<Update> unwanted) {
        updates.stream().filter(unwanted).forEach(update -> remove(update, false));
        updates.removeIf(unwanted);
    }

    void add(Selected message) {
        selected++;
        chargeReferences();
        if (message instanceof Selected.Snapshot snapshot && snapshot.unwrittenContent() != null) {
            account.hold(snapshot.unwrittenContent().charge());
        }
    }

    /** Stops counting a selected message, and records the subscriber's progress. */
    void remove(Selected message) {
        selected--;
        chargeReferences();
        if (message instanceof Selected.Snapshot snapshot && snapshot.unwrittenContent() != null) {
            account.drop(snapshot.unwrittenContent().charge(), true);
        }
        account.progressed(MemoryAccount.PROGRESS_BYTES);
    }

    private void chargeReferences() {
        account.set((long) (updates / BLOCK_MESSAGES) * BLOCK_BYTES + selected * SELECTED_BYTES);
    }

    /** Closes the memory account. All messages must have been removed first. */
    void close() {
        account.close();
    }
}
