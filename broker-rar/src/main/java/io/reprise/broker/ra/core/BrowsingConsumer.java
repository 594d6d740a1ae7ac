package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.RepeatedFailures;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends copies of a queue's messages without consuming them, also while the session is stopped. */
final class BrowsingConsumer extends CoreConsumer {
    private final Browse browse;
    private final Runnable retry = () -> wire.execute(this::resume);

    /** The body that is being copied, and the one that is being sent. Used on worker threads only. */
    private @Nullable BrowsedBody copying;

    private @Nullable BrowsedBody sending;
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
        while (copying == null) {
            StoredMessage message = browse.next();
            if (message == null) {
                return true;
            }
            if (OutgoingMessage.canStream(message.message())) {
                copying = new BrowsedBody(message, session.connection.protocol.browsedChunks);
            } else {
                leftBytes -= encodeAndSend(message);
                if (leftBytes <= 0 || !hasRoom()) {
                    return false;
                }
            }
        }
        copyChunk(copying);
        return false;
    }

    private void copyChunk(BrowsedBody body) {
        try {
            if (body.copyChunk()) {
                copying = null;
                sending = body;
                encodeAndSend(body.message);
            }
        } catch (BrokerException e) {
            copying = null;
            skip(body.message, e);
        }
    }

    /** Returns the bytes that it has queued. */
    private long encodeAndSend(StoredMessage message) {
        try {
            OutgoingMessage outgoing = encode(message);
            wire.execute(() -> send(outgoing));
            return outgoing.sizeBytes();
        } catch (BrokerException e) {
            skip(message, e);
            return 0;
        }
    }

    /** Leaves out a message that was consumed meanwhile or can never be sent. Any other failure is thrown. */
    private void skip(StoredMessage message, BrokerException cause) {
        switch (cause.code()) {
            case NOT_FOUND -> {}
            case MESSAGE_TOO_BIG, CORRUPT_BODY ->
                wire.log(
                        RepeatedFailures.level(System.Logger.Level.WARNING, cause),
                        "cannot browse message " + message.msgId() + ": " + CoreErrors.text(cause));
            default -> throw cause;
        }
    }

    /** A streamed message fills the room, so the next is read only after this. */
    @Override
    void sent(OutgoingMessage outgoing) {
        if (outgoing.isStreamed()) {
            wire.runBlocking(this::closeCopies);
        }
    }

    @Override
    void close() {
        super.close();
        wire.runBlocking(this::closeCopies);
    }

    private void closeCopies() {
        Stream.of(copying, sending).filter(Objects::nonNull).forEach(BrowsedBody::close);
        copying = null;
        sending = null;
    }

    private void fetched(boolean ended, long sequence) {
        fetching = false;
        atEnd = ended;
        // The client may drop what it got as expired, and then still waits.
        forcedDelivery = ended ? forcedDelivery : Math.max(forcedDelivery, sequence);
        completeForcedDelivery(ended ? sequence : NONE);
    }
}
