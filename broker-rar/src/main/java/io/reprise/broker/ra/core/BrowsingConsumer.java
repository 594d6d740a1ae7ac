package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;

/** Sends copies of a queue's messages without consuming them, also while the session is stopped. */
final class BrowsingConsumer extends CoreConsumer {
    private final Browse browse;
    private final Runnable retry = () -> wire.execute(this::resume);
    private boolean fetching;
    private boolean atEnd;

    /** The client's open question, which is answered only at the end of the queue: the client then ends its enumeration. */
    private long question = NONE;

    BrowsingConsumer(CoreSession session, long id, SessionQueues.Bound<Browse> bound) {
        super(session, id, bound.encoder());
        browse = bound.source();
    }

    @Override
    void pause() {}

    @Override
    void fetch() {
        question = Math.max(question, takeQuestion());
        if (fetching
                || (atEnd && question == NONE)
                || !hasRoom()
                || !wire.outbound().hasRoom(retry)) {
            return;
        }
        fetching = true;
        long asked = question;
        question = NONE;
        wire.runBlocking(this::read, ended -> fetched(ended, asked), cause -> {
            // Closing only the browser would look like the end of the queue.
            session.connection.unavailable(cause);
        });
    }

    /** Fills the present room only, because the connection's other calls wait meanwhile. Returns whether it has reached the end. */
    private boolean read() {
        long leftBytes = roomBytes();
        do {
            StoredMessage message = browse.next();
            if (message == null) {
                return true;
            }
            Transfer transfer = encode(message);
            wire.execute(() -> send(transfer));
            leftBytes -= transfer.sizeBytes();
        } while (leftBytes > 0 && hasRoom());
        return false;
    }

    private void fetched(boolean ended, long asked) {
        fetching = false;
        atEnd = ended;
        // The client may drop what it got as expired, and then still waits.
        question = ended ? question : Math.max(question, asked);
        searched(ended ? asked : NONE);
    }
}
