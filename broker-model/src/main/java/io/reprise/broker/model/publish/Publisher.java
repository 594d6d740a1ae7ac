package io.reprise.broker.model.publish;

import io.reprise.broker.model.message.Message;

/**
 * Publishes from a thread that must not block, such as an event loop. Work that has to wait is queued and continues on an executor, in the
 * order of the calls. Thread-safe; needs no closing.
 *
 * <p>The caller bounds the queue: while {@link #hasRoom} is false, it stops reading or withholds credit.
 */
public interface Publisher {

    /** Commits a work unit, as {@link io.reprise.broker.model.vpn.MessageVpn#submit} does. A refusal is an outcome, never an exception. */
    PendingOutcome submit(WorkUnit unit);

    /** Publishes a direct message. The outcome is {@link CommitOutcome.Admitted} or {@link CommitOutcome.Rejected}. */
    PendingOutcome publishDirect(Message message);

    /** Returns whether the broker keeps up with this publisher. */
    boolean hasRoom();

    /** Runs a callback once when there is room: at once on this thread, or later on the executor. It must not block. */
    void whenRoom(Runnable callback);
}
