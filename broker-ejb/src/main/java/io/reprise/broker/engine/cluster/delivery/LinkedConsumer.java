package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's half of the credit protocol; {@link HostedConsumer} is the other. Credit is absolute: it names the deliveries taken so
 * far and how many may follow. A revocation starts a new generation. The owner then takes back what the consumer had not taken, and
 * notices of older generations are dropped here. Guarded by its monitor.
 */
abstract class LinkedConsumer implements LinkedOwner.Target {
    final LinkedOwner owner;
    final LinkedFlow flow;
    final long id;
    private final Deque<Arrival> inbox = new ArrayDeque<>(2);
    private final Map<Long, DeliveryCopy> unsettled = new HashMap<>();
    private long inboxBytes;
    private long generation;
    private long taken;
    private boolean closed;

    /** The frame is decoded by the consumer's thread. */
    record Arrival(Notice notice, WireReader frame) {
        BrokerException failure() {
            return new BrokerException(Codecs.ERROR.read(frame), frame.readString());
        }
    }

    LinkedConsumer(LinkedFlow flow) {
        this.flow = flow;
        owner = flow.owner;
        id = owner.nextId();
    }

    /** A notice is in the inbox. Called without the monitor. */
    abstract void arrived();

    /** Called with the monitor. */
    void inboxResized(long bytes) {}

    /** The flow or this consumer has closed. Called without the monitor, possibly more than once. */
    abstract void stopped();

    @Override
    public final void notified(Notice notice, WireReader frame) {
        synchronized (this) {
            if (frame.readVarLong() != generation) {
                return;
            }
            inbox.add(new Arrival(notice, frame));
            resizeInbox(frame.remaining());
        }
        arrived();
    }

    final synchronized boolean isOver() {
        return closed || flow.isClosed();
    }

    final synchronized boolean hasArrival() {
        return !inbox.isEmpty();
    }

    final synchronized @Nullable Arrival nextArrival() {
        Arrival arrival = inbox.poll();
        if (arrival != null) {
            resizeInbox(-arrival.frame().remaining());
        }
        return arrival;
    }

    private void resizeInbox(long addedBytes) {
        inboxBytes += addedBytes;
        inboxResized(inboxBytes);
    }

    final synchronized DeliveryCopy accept(Arrival arrival) {
        DeliveryCopy delivery = new DeliveryCopy(this, owner.nextToken(), arrival.frame());
        taken++;
        unsettled.put(delivery.token(), delivery.withoutContent());
        return delivery;
    }

    final synchronized @Nullable DeliveryCopy unsettled(long token) {
        return unsettled.get(token);
    }

    /**
     * Replaces the credit.
     *
     * @param drain whether the credit lapses when no message is available
     * @param ahead whether the acknowledgement of the latest delivery implies one credit
     */
    final synchronized void grant(int messages, boolean drain, boolean ahead) {
        WireWriter command = Command.CREDIT.to(id).writeVarLong(taken).writeVarInt(messages);
        owner.send(Codecs.FLAG.write(Codecs.FLAG.write(command, drain), ahead));
    }

    final synchronized void revoke() {
        generation++;
        inbox.clear();
        resizeInbox(-inboxBytes);
        owner.send(Command.REVOKE.to(id).writeVarLong(taken));
    }

    synchronized void acknowledged(long token) {
        unsettled.remove(token);
    }

    /** Ends a delivery without an acknowledgement. */
    synchronized PendingOutcome returnToOwner(long token, Command how) {
        DeliveryCopy delivery = unsettled.remove(token);
        if (delivery == null) {
            return PendingOutcome.done();
        }
        if (how == Command.FAIL || how == Command.REJECT) {
            return owner.settle(how.to(delivery.handle()));
        }
        owner.send(how.to(delivery.handle()));
        return PendingOutcome.done();
    }

    /** The unsettled deliveries stay known, so that a late acknowledgement is rejected instead of ignored. */
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            revoke();
            owner.send(Command.CLOSE_SESSION.to(id));
        }
        flow.remove(this);
        stopped();
    }
}
