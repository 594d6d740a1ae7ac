package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.deliver.lock.LockTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The locks that the VPN's owner holds for another node. Only {@link #close} and {@link #change} may overlap other calls. */
final class HostedLocks {
    private final Link link;
    private final BrokerSpi broker;
    private final HostedResources<LockSpi> held = new HostedResources<>(LockSpi::close);
    private volatile @Nullable EpochLocks epoch;

    HostedLocks(Link link, BrokerSpi broker) {
        this.link = link;
        this.broker = broker;
    }

    private EpochLocks epoch() {
        EpochLocks known = epoch;
        if (known == null) {
            known = EpochLocks.of(broker, link.vpnName());
            epoch = known;
        }
        return known;
    }

    long term() {
        return epoch().table().term();
    }

    boolean tryLock(long id, String name, String demand) {
        Optional<LockSpi> lock = epoch().tryLock(name, demand, new ClusterLock.Holder() {
            @Override
            public void lost() {
                link.send(ServiceId.DELIVERY, Notice.LOCK_LOST.to(id).toByteArray());
            }

            @Override
            public void demanded(String otherDemand) {
                link.send(
                        ServiceId.DELIVERY,
                        Notice.LOCK_DEMANDED.to(id).writeString(otherDemand).toByteArray());
            }
        });
        lock.ifPresent(taken -> held.add(id, taken));
        return lock.isPresent();
    }

    /** Blocks. The locks stay held meanwhile, because they are released only after the other node's running requests have finished. */
    void change(long id, QueueChange change) {
        held.find(id)
                .orElseThrow(() ->
                        new BrokerException(ErrorCode.DELIVERY_LOST, "Nothing was changed: the lock has been released"))
                .change(change);
    }

    void unlock(long id) {
        held.release(id);
    }

    void close() {
        held.close();
        Optional.ofNullable(epoch).map(EpochLocks::table).ifPresent(LockTable::linkEnded);
    }
}
