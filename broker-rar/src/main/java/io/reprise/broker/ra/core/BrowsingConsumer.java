package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.RepeatedFailures;

/** Sends copies of a queue's messages without consuming them, also while the session is stopped. */
final class BrowsingConsumer extends CoreConsumer {
    private final Browse browse;
    private final Runnable retry = () -> wire.execute(this::resume);

    private boolean fetching;
    private boolean atEnd;

    /** The client's pending forced delivery, which is answered only at the end of the queue: the client then ends its enumeration. */
    private long forcedDelivery = NONE;

    BrowsingConsumer(CoreSession session, long id, SessionQueues.Bound<Browse> bound) {
        super(session, id, bound.encoder());
        browse = bound.source();
    }

    @Override
    void pause() {}

    @Override
    void fetch() {
        forcedDelivery = Math.max(forcedDelivery, takeForcedDelivery());
        if (fetching
                || (atEnd && forcedDelivery == NONE)
                || !hasRoom()
                || !wire.outbound().hasRoom(retry)) {
            return;
        }
        fetching = true;
        long sequence = forcedDelivery;
        forcedDelivery = NONE;
        wire.runBlocking(this::read, ended -> fetched(ended, sequence), cause -> {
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
            leftBytes -= encodeAndSend(message);
        } while (leftBytes > 0 && hasRoom());
        return false;
    }

    /** Returns the bytes that it has queued. */
    private long encodeAndSend(StoredMessage message) {
        try {
            OutgoingMessage outgoing = encode(message);
            wire.execute(() -> send(outgoing));
            return outgoing.sizeBytes();
        } catch (BrokerException e) {
            skip(message.msgId(), e);
            return 0;
        } catch (RuntimeException fault) {
            wire.log(System.Logger.Level.WARNING, "cannot browse message " + message.msgId() + ": " + fault);
            return 0;
        }
    }

    /** Leaves out a message that was consumed meanwhile or can never be sent. Any other failure is thrown. */
    private void skip(long msgId, BrokerException cause) {
        switch (cause.code()) {
            case NOT_FOUND -> {}
            case MESSAGE_TOO_BIG, CORRUPT_BODY ->
                wire.log(
                        RepeatedFailures.level(System.Logger.Level.WARNING, cause),
                        "cannot browse message " + msgId + ": " + CoreErrors.text(cause));
            default -> throw cause;
        }
    }

    @Override
    void unreadable(OutgoingMessage outgoing, BrokerException cause) {
        skip(outgoing.msgId, cause);
    }

    private void fetched(boolean ended, long sequence) {
        fetching = false;
        atEnd = ended;
        // The client may drop what it got as expired, and then still waits.
        forcedDelivery = ended ? forcedDelivery : Math.max(forcedDelivery, sequence);
        completeForcedDelivery(ended ? sequence : NONE);
    }
}
