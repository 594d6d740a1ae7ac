package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.deliver.BeanCommit;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RemoteSession;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a {@link LinkedSession} from a session of the engine. It runs on the node that owns the VPN, and is that node's half of
 * the credit protocol that {@link SessionInbox} describes. Guarded by its monitor, which is not held during reads.
 */
final class HostedSession {

    /** Sending pauses when this many bytes have been sent but not yet taken by the consumer. */
    private static final int WINDOW_BYTES = 192 * 1024;

    final HostedFlow flow;
    private final long id;
    private final Map<Long, HostedSession> byHandle;

    /** Null for a consumer in the other node's own process. */
    private final @Nullable HostedConnection connection;

    private final ConsumerSession session;
    private final Map<Long, Delivery> unsettled = new HashMap<>();

    /** The deliveries of the consumer's latest prepare or lease. It may report why they were rolled back until it takes another. */
    private final Map<Long, Delivery> prepared = new HashMap<>(0);

    private final Deque<Sent> untaken = new ArrayDeque<>(2);
    private long untakenBytes;
    private volatile long generation;
    private long sent;
    private long limit;
    private boolean drain;
    private boolean prefetchOnAck;
    private boolean idleReported;

    /** What the latest request is for. */
    private volatile Receive receive = Receive.PUSH;

    private record Sent(long sequence, long handle, int sizeBytes) {}

    /** @param byHandle the link's index of unsettled deliveries, which this keeps up to date */
    HostedSession(HostedFlow flow, long id, Map<Long, HostedSession> byHandle, @Nullable HostedConnection connection) {
        this.flow = flow;
        this.id = id;
        this.byHandle = byHandle;
        this.connection = connection;
        session = connection == null
                ? flow.flow().openSession()
                : connection.engine().openSession(flow.flow());
        session.whenClosed(flow::reportIfEnded);
    }

    synchronized void credit(WireReader frame) {
        forgetPrepared();
        long taken = frame.readVarLong();
        confirm(taken);
        limit = taken + frame.readVarInt();
        boolean drains = Codecs.FLAG.read(frame);
        prefetchOnAck = Codecs.FLAG.read(frame);
        Receive requested = Receive.begin(Codecs.constant(Codecs.RECEIVE_KINDS, frame), new SenderId(frame.readLong()));
        // A remote consumer renews its credit during a drain, which is still the same receive.
        if (connection == null || !drain || !drains) {
            receive = requested;
        }
        setDrain(drains);
        BeanCommit.requestedOverLink(session, prefetchOnAck);
        resume();
    }

    synchronized void revoke(long taken) {
        confirm(taken);
        stopSending();
        untaken.forEach(each -> apply(each.handle(), DeliveryAction.RELEASE));
        confirm(sent);
        sent = taken;
        releasePrefetched();
    }

    /** An in-process consumer without credit may not ask again for a long time. */
    private void releasePrefetched() {
        if (connection == null) {
            session.releasePrefetched();
        }
    }

    private void stopSending() {
        generation++;
        prefetchOnAck = false;
        idleReported = false;
        clearCredit();
    }

    private void clearCredit() {
        limit = 0;
        setDrain(false);
        session.cancelWait();
    }

    private void setDrain(boolean now) {
        drain = now;
        if (session instanceof RemoteSession remote) {
            remote.request((int) Math.max(0, limit - sent), now ? receive : Receive.PUSH);
        }
    }

    private void confirm(long taken) {
        while (!untaken.isEmpty() && untaken.element().sequence() <= taken) {
            untakenBytes -= untaken.remove().sizeBytes();
        }
    }

    /** Returns a delivery that a transaction acknowledges. The next message is read and sent while that transaction commits. */
    synchronized @Nullable Delivery acknowledging(long handle) {
        if (prefetchOnAck
                && sent >= limit
                && !untaken.isEmpty()
                && untaken.getLast().handle() == handle) {
            confirm(sent);
            limit = sent + 1;
            setDrain(false);
            resume();
        }
        return find(handle);
    }

    private boolean maySend() {
        return sent < limit && untakenBytes < WINDOW_BYTES;
    }

    private void resume() {
        (connection == null ? flow.reads() : connection.reads()).execute(this::sendAvailable);
    }

    /** The engine wakes only one session per message, so a session that cannot send passes the wake-up on. */
    private synchronized void available() {
        if (maySend()) {
            resume();
        } else {
            session.cancelWait();
        }
    }

    private void sendAvailable() {
        long current;
        boolean draining;
        do {
            synchronized (this) {
                if (!maySend()) {
                    // The byte window is full. An in-process consumer polls again; a remote one renews its credit as it
                    // consumes.
                    if (sent < limit && drain && connection == null) {
                        drained();
                    } else if (session instanceof RemoteSession remote) {
                        remote.request(0, drain ? receive : Receive.PUSH);
                    }
                    return;
                }
                current = generation;
                draining = drain;
            }
        } while (sendNext(current, draining));
    }

    private boolean sendNext(long current, boolean draining) {
        Delivery next;
        try {
            next = session.takeNow((draining ? receive : receive.waiting()).until(() -> current != generation));
        } catch (RuntimeException e) {
            ifCurrent(current, () -> readFailed(e));
            return false;
        }
        if (next != null) {
            send(next, current);
        } else if (flow.flow().end().isPresent()) {
            flow.reportIfEnded();
        } else {
            ifCurrent(current, draining ? this::drained : this::idle);
        }
        return next != null;
    }

    private synchronized void ifCurrent(long current, Runnable action) {
        if (current == generation) {
            action.run();
        }
    }

    /** Sends a delivery, or releases it if its credit was revoked while it was read. */
    private void send(Delivery delivery, long current) {
        byte[] frame = DeliveryCopy.writeDelivery(Notice.DELIVERY.to(id).writeVarLong(current), delivery)
                .toByteArray();
        synchronized (this) {
            if (current != generation) {
                session.apply(delivery, DeliveryAction.RELEASE);
                releasePrefetched();
                return;
            }
            unsettled.put(delivery.token(), delivery.withoutContent());
            byHandle.put(delivery.token(), this);
            untaken.add(new Sent(++sent, delivery.token(), frame.length));
            untakenBytes += frame.length;
            idleReported = false;
            flow.link().send(ServiceId.DELIVERY, frame);
        }
    }

    private void idle() {
        if (connection != null && !idleReported) {
            idleReported = true;
            report(notice(Notice.IDLE));
        }
        session.whenAvailable(this::available);
    }

    private void drained() {
        clearCredit();
        report(notice(Notice.DRAINED));
    }

    private void readFailed(RuntimeException cause) {
        clearCredit();
        ErrorCode code = cause instanceof BrokerException known ? known.code() : ErrorCode.INTERNAL_ERROR;
        report(Codecs.ERROR.write(notice(Notice.READ_FAILED), code).writeString(String.valueOf(cause.getMessage())));
    }

    private WireWriter notice(Notice notice) {
        return notice.to(id).writeVarLong(generation);
    }

    private void report(WireWriter notice) {
        flow.link().send(ServiceId.DELIVERY, notice.toByteArray());
    }

    /** Records that the application is about to get the delivery. Blocks if the attempt must first be stored in the database. */
    boolean present(long handle, boolean batch) {
        forgetPrepared();
        Delivery delivery = find(handle);
        return delivery != null && (batch ? session.beginBatch(delivery) : session.present(delivery));
    }

    /** Returns the handles of the deliveries that the application may get. */
    Set<Long> presentAll(List<Long> handles) {
        return session
                .presentAll(handles.stream()
                        .flatMap(handle -> Stream.ofNullable(find(handle)))
                        .toList())
                .stream()
                .map(Delivery::token)
                .collect(Collectors.toSet());
    }

    void joinBatch(long handle, long previousHandle) {
        Delivery next = find(handle);
        Delivery previous = find(previousHandle);
        if (next != null && previous != null) {
            session.joinBatch(next, previous);
        }
    }

    synchronized void apply(long handle, DeliveryAction action) {
        Delivery delivery = action.settles() ? remove(handle) : find(handle);
        if (delivery != null) {
            session.apply(delivery, action);
            if (action == DeliveryAction.ENLIST && connection != null) {
                connection.enlisted().put(handle, this);
            }
        }
    }

    synchronized @Nullable Delivery find(long handle) {
        return unsettled.get(handle);
    }

    /** Like {@link #find}, but also finds a delivery whose transaction can still be rolled back. */
    synchronized @Nullable Delivery findForFailure(long handle) {
        return unsettled.containsKey(handle) ? unsettled.get(handle) : prepared.get(handle);
    }

    synchronized void acknowledged(long handle, boolean mayRollBack) {
        Delivery delivery = remove(handle);
        if (delivery != null && mayRollBack && connection == null) {
            prepared.put(handle, delivery);
            byHandle.put(handle, this);
        }
    }

    private synchronized void forgetPrepared() {
        prepared.keySet().forEach(byHandle::remove);
        prepared.clear();
    }

    synchronized @Nullable Delivery remove(long handle) {
        if (connection != null) {
            connection.enlisted().remove(handle);
        }
        byHandle.remove(handle);
        return unsettled.remove(handle);
    }

    /** Marks an in-process consumer's messages as suspect: one may have crashed the other node before that node could report it. */
    synchronized void linkEnded() {
        stopSending();
        if (connection == null) {
            List.copyOf(unsettled.keySet()).forEach(handle -> apply(handle, DeliveryAction.SUSPECT));
        }
    }

    synchronized void close() {
        stopSending();
        session.close();
        forgetPrepared();
        for (long handle : List.copyOf(unsettled.keySet())) {
            if (connection == null || !connection.enlisted().containsKey(handle)) {
                remove(handle);
            }
        }
    }
}
