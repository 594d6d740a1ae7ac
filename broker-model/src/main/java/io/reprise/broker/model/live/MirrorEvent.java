package io.reprise.broker.model.live;

import org.jspecify.annotations.Nullable;

/**
 * An immutable event of a {@link MirrorSubscription}. The subscriber sets a {@link Value}, removes one at {@link Deleted}, and empties its
 * table at {@link Reset}.
 */
public sealed interface MirrorEvent {
    /** Returns the position to resume from after this event, or null if the previous position remains. */
    @Nullable
    MirrorPosition position();

    /**
     * A subject's snapshot.
     *
     * @param type {@code SNAPSHOT} while the subscriber starts or catches up, and otherwise {@code UPDATE}
     */
    record Value(
            LiveMessageType type,
            LiveMessage message,
            @Nullable MirrorPosition position) implements MirrorEvent {}

    /** A subject's snapshot was deleted, has expired or was erased. The subscriber may never have received it. */
    record Deleted(String subject, @Nullable MirrorPosition position) implements MirrorEvent {}

    /** All snapshots follow. It is the first event of a subscription without a position, and can come again at any time. */
    record Reset() implements MirrorEvent {
        @Override
        public @Nullable MirrorPosition position() {
            return null;
        }
    }

    /** Ends the snapshots and deletions with which the subscriber started or caught up. */
    record Synced(MirrorPosition position) implements MirrorEvent {}
}
