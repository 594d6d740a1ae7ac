package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The owner's half of the credit protocol that {@link LinkedConsumer} describes. Guarded by its monitor, which is not held during reads. */
abstract class HostedConsumer {
    /** Sending pauses when the consumer has not taken this much. */
    private static final int WINDOW_BYTES = 192 * 1024;

    final HostedFlow flow;
    private final long id;
    private final Map<Long, HostedConsumer> byHandle;
    private final Map<Long, Delivery> unsettled = new HashMap<>();
    private final Deque<Sent> untaken = new ArrayDeque<>(2);
    private long untakenBytes;
    private volatile long generation;
    private long sent;
    private long limit;
    private boolean drain;
    private boolean ahead;

    private record Sent(long sequence, long handle, int sizeBytes) {}

    /** @param byHandle the link's index of unsettled deliveries, which this keeps up to date */
    HostedConsumer(HostedFlow flow, long id, Map<Long, HostedConsumer> byHandle) {
        this.flow = flow;
        this.id = id;
        this.byHandle = byHandle;
    }

    /** Schedules the sending of what the credit allows. */
    abstract void resume();

    /** Stops waiting for a message. */
    abstract void pause();

    /** Applies a one-way command to an unsettled delivery. */
    abstract void apply(Command command, Delivery delivery);

    abstract void close();

    final synchronized void credit(WireReader frame) {
        long taken = frame.readVarLong();
        confirm(taken);
        limit = taken + frame.readVarInt();
        drain = Codecs.FLAG.read(frame);
        ahead = Codecs.FLAG.read(frame);
        resume();
    }

    final synchronized void revoke(long taken) {
        confirm(taken);
        stopSending();
        untaken.forEach(each -> handle(Command.RELEASE, each.handle()));
        confirm(sent);
        sent = taken;
    }

    final synchronized void stopSending() {
        generation++;
        limit = 0;
        ahead = false;
        drain = false;
        pause();
    }

    private void confirm(long taken) {
        while (!untaken.isEmpty() && untaken.element().sequence() <= taken) {
            untakenBytes -= untaken.remove().sizeBytes();
        }
    }

    /** Returns a delivery that a unit acknowledges. The next message is read and sent while that unit is being committed. */
    final synchronized @Nullable Delivery acknowledging(long handle) {
        if (ahead && sent >= limit && !untaken.isEmpty() && untaken.getLast().handle() == handle) {
            confirm(sent);
            limit = sent + 1;
            drain = false;
            resume();
        }
        return find(handle);
    }

    final synchronized void handle(Command command, long handle) {
        Delivery delivery = command == Command.RELEASE || command == Command.WITHHOLD ? remove(handle) : find(handle);
        if (delivery != null) {
            apply(command, delivery);
        }
    }

    final synchronized @Nullable Delivery find(long handle) {
        return unsettled.get(handle);
    }

    synchronized @Nullable Delivery remove(long handle) {
        byHandle.remove(handle);
        return unsettled.remove(handle);
    }

    final synchronized List<Delivery> unsettled() {
        return List.copyOf(unsettled.values());
    }

    final long generation() {
        return generation;
    }

    final synchronized boolean hasCredit() {
        return sent < limit;
    }

    final synchronized boolean maySend() {
        return hasCredit() && untakenBytes < WINDOW_BYTES;
    }

    final synchronized boolean isDraining() {
        return drain;
    }

    /** Sends a delivery, or returns it if its credit was revoked while it was read. */
    final void send(Delivery delivery, long creditGeneration) {
        byte[] frame = DeliveryCopy.writeDelivery(Notice.DELIVERY.to(id).writeVarLong(creditGeneration), delivery)
                .toByteArray();
        synchronized (this) {
            if (creditGeneration != generation) {
                apply(Command.RELEASE, delivery);
                return;
            }
            unsettled.put(delivery.token(), delivery.withoutContent());
            byHandle.put(delivery.token(), this);
            untaken.add(new Sent(++sent, delivery.token(), frame.length));
            untakenBytes += frame.length;
            flow.link().send(ServiceId.DELIVERY, frame);
        }
    }

    final synchronized void lapse() {
        limit = sent;
        drain = false;
        pause();
    }

    final void report(Notice notice, long creditGeneration) {
        flow.link()
                .send(
                        ServiceId.DELIVERY,
                        notice.to(id).writeVarLong(creditGeneration).toByteArray());
    }

    final void reportFailure(RuntimeException cause, long creditGeneration) {
        WireWriter frame = Notice.READ_FAILED.to(id).writeVarLong(creditGeneration);
        Codecs.ERROR
                .write(frame, cause instanceof BrokerException known ? known.code() : ErrorCode.INTERNAL_ERROR)
                .writeString(String.valueOf(cause.getMessage()));
        flow.link().send(ServiceId.DELIVERY, frame.toByteArray());
    }
}
