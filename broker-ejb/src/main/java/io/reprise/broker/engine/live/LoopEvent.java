package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.model.message.Message;
import org.jspecify.annotations.Nullable;

/** An event in the {@link Inbox} of the {@link LiveLoop}. */
sealed interface LoopEvent {
    /**
     * A stored log entry, which holds the messages of one commit.
     *
     * @param body their content; null if the inbox had no room for it, so that it must be read from the log
     * @param isFarBehind whether the loop is so far behind that the receiving subscriptions must end and recover
     */
    record Entry(EntryHead head, byte @Nullable [] body, boolean isFarBehind) implements LoopEvent {}

    /** A direct message. Its {@code message} is null once the inbox has dropped it. Guarded by the {@link Inbox}. */
    final class Direct implements LoopEvent {
        private @Nullable Message message;
        private final long receivedMillis;

        Direct(Message message, long receivedMillis) {
            this.message = message;
            this.receivedMillis = receivedMillis;
        }

        long receivedMillis() {
            return receivedMillis;
        }

        @Nullable
        Message message() {
            return message;
        }

        void drop() {
            message = null;
        }
    }

    /** Any other work that must run on the loop. */
    record Task(Runnable work) implements LoopEvent {}
}
