package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.deliver.LockTable;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.ClusterLock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The locks that the owner holds for one link. Only {@link #close} may run concurrently with other calls; none blocks. */
final class HostedLocks {
    private final Link link;
    private final Broker broker;
    private final HostedResources<ClusterLock> held = new HostedResources<>(ClusterLock::close);
    private volatile @Nullable LockTable table;

    HostedLocks(Link link, Broker broker) {
        this.link = link;
        this.broker = broker;
    }

    private LockTable table() {
        LockTable known = table;
        if (known == null) {
            known = RoutedCoordination.tableOf(broker, link.vpnName());
            table = known;
        }
        return known;
    }

    long term() {
        return table().term();
    }

    boolean tryLock(long id, String name, String demand) {
        Optional<ClusterLock> lock = table().tryLock(name, demand, new ClusterLock.Holder() {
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

    void unlock(long id) {
        held.release(id);
    }

    void close() {
        held.close();
        Optional.ofNullable(table).ifPresent(LockTable::linkEnded);
    }
}
