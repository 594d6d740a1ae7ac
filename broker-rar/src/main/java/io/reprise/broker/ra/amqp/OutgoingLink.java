package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.amqp.message.AmqpEncoder;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.engine.impl.ProtonDeliveryTagGenerator;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;

/** A link on which the broker sends. It fetches messages only within the client's credit and while the socket is writable. */
abstract class OutgoingLink extends AmqpLink<Sender> {
    /** Fetching stops when this much is waiting for the event loop or the client's session window. */
    static final int MAX_QUEUED_BYTES = 256 * 1024;

    private static final int MAX_REQUESTED = 1024;

    private final ArrayDeque<Encoded> queue = new ArrayDeque<>(1);
    private final AtomicLong queuedBytes = new AtomicLong();
    private long reservedBytes;
    private int requested;
    private boolean draining;
    private boolean exhausted;

    record Encoded(long token, ProtonBuffer payload, int sizeBytes, long expirationMillis) {}

    OutgoingLink(AmqpConnection connection, Sender proton) {
        super(connection, proton);
    }

    /** Asks for more messages, each of which is passed to {@link #send}. */
    abstract void request(int messages);

    /** Cancels the open requests and returns their number. */
    abstract int revoke();

    /** Sends what is available within the open requests, then calls {@link #drained}. */
    abstract void drain();

    /** Called when the last frame of a presettled message has been written. */
    void sentPresettled(long token) {}

    /** Releases a message whose credit the client has withdrawn, or returns false if it must wait here. */
    boolean releaseUnsent(long token) {
        return false;
    }

    /** Gives up a message that has expired or was removed while it waited here, and returns whether it did. */
    boolean releaseIfStale(Encoded message) {
        return false;
    }

    final void open(Source source, boolean presettled) {
        Terminus target = proton.getRemoteTarget();
        proton.setSource(source)
                .setTarget(target instanceof Target given ? given : new Target())
                .setSenderSettleMode(presettled ? SenderSettleMode.SETTLED : proton.getRemoteSenderSettleMode())
                .setReceiverSettleMode(proton.getRemoteReceiverSettleMode())
                .setDeliveryTagGenerator(ProtonDeliveryTagGenerator.BUILTIN.SEQUENTIAL.createGenerator())
                .creditStateUpdateHandler(updated -> onFlow())
                .open();
    }

    /** Encodes a message for {@link #send}. Runs on a worker thread. */
    final Encoded encode(StoredMessage message, long token) {
        ProtonBuffer payload =
                AmqpEncoder.encode(message, wire.context().clock().millis());
        queuedBytes.addAndGet(payload.getReadableBytes());
        wire.outbound().add(payload.getReadableBytes());
        return new Encoded(token, payload, payload.getReadableBytes(), message.expirationMillis());
    }

    /** May be called from any thread. */
    final boolean isCongested() {
        return queuedBytes.get() > MAX_QUEUED_BYTES || !wire.channel().isWritable();
    }

    /** Sends a requested message, after which {@code cancelled} further requests were revoked. */
    final void send(Encoded message, int cancelled) {
        if (!isActive()) {
            releaseMemory(message);
            return;
        }
        requested -= 1 + cancelled;
        UnsignedLong limit = proton.getRemoteMaxMessageSize();
        if (limit != null && limit.longValue() > 0 && message.sizeBytes() > limit.longValue()) {
            releaseMemory(message);
            fail(AmqpErrors.of(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "The next message has " + message.sizeBytes() + " bytes; the link allows " + limit));
        } else {
            queue.add(message);
            resume();
            wire.outbound().relieve();
        }
    }

    final void drained(int unused) {
        requested -= unused;
        draining = false;
        exhausted = unused > 0;
        resume();
    }

    @Override
    final void resume() {
        if (!isActive()) {
            return;
        }
        // Check the credit too, because protonj2 still reports a drained link as sendable.
        while (!queue.isEmpty() && proton.getCredit() > 0 && proton.isSendable()) {
            if (proton.current() == null && releaseIfStale(queue.element())) {
                dequeue();
            } else {
                transfer(queue.element());
            }
        }
        while (!queue.isEmpty()
                && proton.getCredit() <= 0
                && proton.current() == null
                && releaseUnsent(queue.element().token())) {
            dequeue();
        }
        chargeBudget(queue.isEmpty() ? 0 : queuedBytes.get());
        if (exhausted && queue.isEmpty()) {
            exhausted = false;
            proton.drained();
        }
        if (!draining) {
            adjustRequests();
        }
    }

    private void adjustRequests() {
        int wanted = Math.max(0, Math.min(MAX_REQUESTED, proton.getCredit() - queue.size()));
        if (requested > wanted) {
            requested -= revoke();
        }
        if (wanted == 0 || !queue.isEmpty() || isCongested()) {
            return;
        }
        int missing = wanted - requested;
        if (missing > requested || (missing > 0 && wanted < MAX_REQUESTED)) {
            requested = wanted;
            request(missing);
        }
        if (proton.isDraining()) {
            draining = true;
            drain();
        }
    }

    /** Writes as much of a message as the session window allows. */
    private void transfer(Encoded message) {
        OutgoingDelivery transfer = proton.current();
        boolean presettled = proton.getSenderSettleMode() == SenderSettleMode.SETTLED;
        if (transfer == null) {
            transfer = presettled ? proton.next().settle() : proton.next().setLinkedResource(message.token());
        }
        transfer.writeBytes(message.payload());
        if (!transfer.isPartial()) {
            dequeue();
            wire.messageSent();
            if (presettled) {
                sentPresettled(message.token());
            }
        }
    }

    private void dequeue() {
        releaseMemory(queue.remove());
    }

    private void releaseMemory(Encoded message) {
        queuedBytes.addAndGet(-message.sizeBytes());
        wire.outbound().release(message.sizeBytes());
    }

    private void chargeBudget(long bytes) {
        if (bytes != reservedBytes) {
            wire.releaseUnread(reservedBytes);
            reservedBytes = bytes;
            if (bytes > 0 && !wire.reserveUnread(bytes)) {
                wire.disconnectOverBudget();
            }
        }
    }

    @Override
    void stop() {
        super.stop();
        queue.forEach(this::releaseMemory);
        queue.clear();
        chargeBudget(0);
    }
}
