package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.deliver.lock.Fence;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import java.util.Optional;

/** A lock that the node that owns the VPN holds for this node. Thread-safe. */
record LinkedLock(LinkedOwner owner, long id, ClusterLock.Holder holder) implements LockSpi, LinkedOwner.Target {
    static Optional<LockSpi> tryLock(LinkedOwner owner, String name, String demand, ClusterLock.Holder holder) {
        LinkedLock lock = new LinkedLock(owner, owner.nextId(), holder);
        if (!Codecs.FLAG.read(
                owner.open(Command.LOCK.to(lock.id).writeString(name).writeString(demand)))) {
            return Optional.empty();
        }
        // A notice sent before this registration is harmless: a request to release the lock is repeated, and a lost
        // lock ends the link.
        owner.register(lock.id, lock);
        return Optional.of(lock);
    }

    @Override
    public WorkUnit fence(WorkUnit unit) {
        return unit.acknowledge(new LinkFence(owner));
    }

    @Override
    public void change(QueueChange change) {
        var unused = owner.call(
                Codecs.QUEUE_CHANGE.at(owner.link().negotiatedLevel()).write(Command.CHANGE_QUEUE.to(id), change));
    }

    @Override
    public void close() {
        owner.unregister(id);
        var unused = owner.callIfOpen(Command.UNLOCK.to(id));
    }

    @Override
    public void notified(Notice notice, WireReader frame) {
        if (notice == Notice.LOCK_DEMANDED) {
            holder.demanded(frame.readString());
        } else {
            owner.unregister(id);
            holder.lost();
        }
    }

    @Override
    public void linkEnded(FlowEnd cause) {
        holder.lost();
    }

    private static final class LinkFence extends Fence implements LinkedDelivery {
        private final Link link;

        LinkFence(LinkedOwner owner) {
            super(owner.nextToken());
            link = owner.link();
        }

        @Override
        public Link link() {
            return link;
        }

        @Override
        public long handle() {
            return NO_TOKEN;
        }

        @Override
        public PendingOutcome fail() {
            return PendingOutcome.done();
        }

        @Override
        public PendingOutcome reject() {
            return PendingOutcome.done();
        }

        @Override
        public void acknowledged(CommitOutcome outcome) {}
    }
}
