package io.reprise.broker.engine.upgrade;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.owner.Membership;
import io.reprise.broker.engine.store.LevelTable;
import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finalizes an upgrade, resumes one that was interrupted, and keeps the alarm until then [LOG.md L37]. Thread-safe. */
public final class Upgrade implements UpgradeSpi {

    private static final System.Logger LOG = SafeLogger.of(Upgrade.class);

    private final Alarms alarms;
    private final InstantSource clock;
    private final ReentrantLock finalizing = new ReentrantLock();
    private volatile UpgradeNodes nodes;
    private volatile @Nullable LevelTable table;

    public Upgrade(UpgradeNodes nodes, Alarms alarms, InstantSource clock) {
        this.nodes = nodes;
        this.alarms = alarms;
        this.clock = clock;
    }

    /** Makes this a node of a cluster. Must be called before {@link #connected}. */
    public void join(Cluster cluster, Peers peers, Membership membership) {
        nodes = new ClusterNodes(cluster, peers, membership, this::refresh);
    }

    public void connected(LevelTable levels) {
        table = levels;
    }

    @Override
    public FormatLevel level() {
        LevelTable levels = table;
        return levels == null ? FormatLevel.MINIMUM : levels.level();
    }

    @Override
    public Optional<FormatLevel> storedLevel() {
        return Optional.ofNullable(table).map(LevelTable::level);
    }

    @Override
    public Map<String, Release> releases() {
        return nodes.releases();
    }

    @Override
    public FormatLevel finalizeUpgrade() {
        finalizing.lock();
        try {
            FormatLevel before = table().refresh();
            if (before != FormatLevel.LATEST) {
                raise();
            }
            updateAlarm();
            nodes.announce();
            return before;
        } finally {
            finalizing.unlock();
        }
    }

    private void raise() {
        requireNoOlderNode("Cannot finalize the upgrade: ");
        table().excludeOlderBrokers();
        // An older node may have joined since the first check. From here on, none can start or take a VPN over.
        requireNoOlderNode("Finalizing has begun, and continues by itself once this is resolved: ");
        table().raise();
        LOG.log(System.Logger.Level.INFO, "the upgrade is finalized: format level " + level().number());
    }

    private void requireNoOlderNode(String consequence) {
        nodes.awaitReleases();
        List<String> obstacles = nodes.obstacles();
        if (!obstacles.isEmpty()) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, consequence + String.join("; ", obstacles));
        }
    }

    /** The periodic check. It does not use the database once the level is the latest. */
    public void runOnce() {
        refresh();
        if (level() != FormatLevel.LATEST && finalizing.tryLock()) {
            try {
                if (nodes.obstacles().isEmpty()
                        && (table().policy() == UpgradePolicy.AUTOMATIC || table().excludesOlderBrokers())) {
                    finalizeUpgrade();
                }
            } finally {
                finalizing.unlock();
            }
        }
    }

    private void refresh() {
        if (level() != FormatLevel.LATEST) {
            table().refresh();
        }
        updateAlarm();
    }

    private synchronized void updateAlarm() {
        FormatLevel level = level();
        if (level == FormatLevel.LATEST) {
            alarms.clear(AlarmCode.UPGRADE_UNFINISHED, Broker.DEFAULT_VPN, "", clock.instant());
            return;
        }
        String detail = "the database is at format level " + level.number() + " of " + FormatLevel.LATEST.number()
                + " until 'reprise upgrade finalize' has run"
                + nodes.obstacles().stream().map(obstacle -> "; " + obstacle).collect(Collectors.joining());
        alarms.raise(AlarmCode.UPGRADE_UNFINISHED, Broker.DEFAULT_VPN, "", detail, clock.instant());
    }

    private LevelTable table() {
        LevelTable levels = table;
        if (levels == null) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "This node has not reached the database yet");
        }
        return levels;
    }
}
