package io.reprise.broker.engine.deliver.lock;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClusterLock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The {@link ClusterLock}s of a VPN, which last while this server owns it. Thread-safe; holders are called without its monitor. */
public final class LockTable {
    private final Fence fence;
    private final Map<String, Held> byName = new HashMap<>();
    private final AtomicLong term = new AtomicLong(ThreadLocalRandom.current().nextLong());
    private @Nullable String endReason;

    /** @param token a delivery token of this ownership epoch */
    public LockTable(long token) {
        fence = new Fence(token);
    }

    /** See {@link io.reprise.broker.model.spi.CoordinationSpi#tryLock}. Never blocks. */
    public Optional<ClusterLock> tryLock(String name, String demand, ClusterLock.Holder holder) {
        Held wanted = new Held(name, holder);
        Held current;
        synchronized (this) {
            if (endReason != null) {
                throw new BrokerException(ErrorCode.VPN_DOWN, endReason);
            }
            current = byName.putIfAbsent(name, wanted);
        }
        if (current != null && !demand.isEmpty()) {
            current.holder.demanded(demand);
        }
        return current == null ? Optional.of(wanted) : Optional.empty();
    }

    public long term() {
        return term.get();
    }

    /** Changes the {@link #term}, to show that a node may have left work unfinished. Call it after releasing a lost node's locks. */
    public void linkEnded() {
        term.incrementAndGet();
    }

    public void end(String reason) {
        List<Held> all;
        synchronized (this) {
            endReason = reason;
            all = List.copyOf(byName.values());
            byName.clear();
        }
        all.forEach(held -> held.holder.lost());
    }

    private final class Held implements ClusterLock {
        private final String name;
        private final ClusterLock.Holder holder;

        Held(String name, ClusterLock.Holder holder) {
            this.name = name;
            this.holder = holder;
        }

        @Override
        public WorkUnit fence(WorkUnit unit) {
            return unit.acknowledge(fence);
        }

        @Override
        public void close() {
            synchronized (LockTable.this) {
                byName.remove(name, this);
            }
        }
    }
}
