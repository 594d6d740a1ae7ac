package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.owner.Owner;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tracks which node owns one VPN, and keeps a {@link ClusterLink} to the owner while that is another node. Thread-safe. */
public final class OwnerRoute {
    /** How long a replaced owner has to return the requests that it has not executed. The rest then have an unknown outcome. */
    public static final Duration RETURN_LIMIT = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final String vpnName;
    private final ClusterEngine engine;
    private final Links links;
    private final Duration timeout;
    private final Supplier<@Nullable BrokerException> failFastReason;
    private final SeenCommits commits = new SeenCommits();
    private volatile @Nullable ClusterLink link;
    /** The link to a former owner, while that may still return requests; otherwise null. */
    private volatile @Nullable ClusterLink replaced;

    private long replacedNanos;
    private volatile String problem = "no node owns it";
    private volatile boolean reached;
    private volatile long reachedNanos = System.nanoTime();
    private @Nullable OwnedEpoch lastOwned;

    /**
     * @param failFastReason returns why waiting for an owner is pointless, or null
     */
    public OwnerRoute(
            String vpnName,
            ClusterEngine engine,
            Links links,
            Duration timeout,
            Supplier<@Nullable BrokerException> failFastReason) {
        this.vpnName = vpnName;
        this.engine = engine;
        this.links = links;
        this.timeout = timeout;
        this.failFastReason = failFastReason;
    }

    public String vpnName() {
        return vpnName;
    }

    /** Returns how long a call waits for an owner. */
    public Duration timeout() {
        return timeout;
    }

    public SeenCommits commits() {
        return commits;
    }

    /** Returns null while no owner can be reached. Never blocks. */
    public @Nullable Target target() {
        ClusterLink current = link;
        OwnedEpoch owned = engine.owned(vpnName);
        if (owned != null && !owned.isEnding() && !isSuperseded(owned)) {
            return new Target.Local(owned);
        }
        return current != null && current != replaced && current.isOpen() ? new Target.Remote(current) : null;
    }

    /** Whether another node has taken the VPN over. After a long pause, this node may learn that before its own engine does. */
    public boolean isSuperseded(OwnedEpoch owned) {
        return engine.owners()
                .owner(vpnName)
                .filter(owner -> owner.epoch() > owned.epoch())
                .isPresent();
    }

    /** Implements {@link io.reprise.broker.engine.cluster.Routes#call}. */
    public <T extends @Nullable Object> T call(Supplier<T> local, Function<Link, T> remote) {
        long startNanos = System.nanoTime();
        while (true) {
            Target target = target();
            try {
                if (target != null) {
                    return target instanceof Target.Remote owner ? remote.apply(owner.link()) : local.get();
                }
            } catch (BrokerException e) {
                if (!(e instanceof NotExecutedException) && !departed(target, e.code())) {
                    throw e;
                }
            }
            pauseOrFail(startNanos);
        }
    }

    /** Waits, as {@link #call} does, for an owner whose epoch (takeover number) is higher than this one. */
    public Target awaitOwnerAfter(long epoch) {
        long startNanos = System.nanoTime();
        while (true) {
            Target target = target();
            if (target != null && target.epochNumber() > epoch) {
                return target;
            }
            pauseOrFail(startNanos);
        }
    }

    /** Whether the local engine refused a call only because this node has stopped owning the VPN. */
    public static boolean departed(@Nullable Target target, ErrorCode code) {
        return target instanceof Target.Local own
                && NotExecutedException.isDeparture(code)
                && own.epoch().isDeparting();
    }

    private void pauseOrFail(long startNanos) {
        BrokerException refusal = refusalSince(startNanos);
        if (refusal != null) {
            throw refusal;
        }
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns why a call that began at that {@link System#nanoTime} must stop waiting for an owner, or null. */
    public @Nullable BrokerException refusalSince(long startNanos) {
        return failFastReason.get() != null || System.nanoTime() - startNanos >= timeout.toNanos()
                ? unavailable()
                : null;
    }

    /** Explains why there is no target. */
    public BrokerException unavailable() {
        return Objects.requireNonNullElseGet(
                failFastReason.get(),
                () -> new BrokerException(
                        ErrorCode.VPN_STARTING, "VPN '" + vpnName + "' is not available: " + problem));
    }

    /** Returns the time since an owner was last reachable, or since this route was created. */
    public Duration outage() {
        return Duration.ofNanos(System.nanoTime() - reachedNanos);
    }

    /** Whether an owner has been reachable at any time. */
    public boolean wasReached() {
        return reached;
    }

    /** Whether an owner is reachable, or was so recently that calls should wait for its successor. */
    public boolean expectsOwner() {
        return target() != null || (reached && refusalSince(reachedNanos) == null);
    }

    /** Ends a link to a former owner, and opens one to the current owner. Never blocks. */
    public synchronized void maintain(String ownAddress) {
        recordCommits();
        Owner owner = engine.owners().owner(vpnName).orElse(null);
        ClusterLink current = link;
        if (current != null && owner != null && isOutdated(current, owner) && !mayReturnRequests(current)) {
            current.abort("node '" + owner.node() + "' has opened epoch " + owner.epoch());
        }
        if (current == null || current.endReason() != null) {
            link = greet(owner, ownAddress, current);
            replaced = null;
        }
        if (target() != null) {
            reachedNanos = System.nanoTime();
            reached = true;
        }
    }

    /** Whether to keep the link to a replaced owner, which may still hand back unexecuted requests and then end the link itself. */
    private boolean mayReturnRequests(ClusterLink current) {
        if (replaced != current) {
            replaced = current;
            replacedNanos = System.nanoTime();
        }
        return current.isOpen() && System.nanoTime() - replacedNanos < RETURN_LIMIT.toNanos();
    }

    private static boolean isOutdated(ClusterLink current, Owner owner) {
        return current.isOpen()
                ? owner.epoch() > current.epoch()
                : !owner.address().equals(current.member());
    }

    private @Nullable ClusterLink greet(@Nullable Owner owner, String ownAddress, @Nullable ClusterLink previous) {
        if (owner == null || owner.released()) {
            problem = "no node owns it";
        } else if (owner.address().equals(ownAddress)) {
            problem = "this node is opening it";
        } else if (!links.members().contains(owner.address())) {
            problem = "its owner '" + owner.node() + "' is not in this node's cluster view";
        } else {
            problem = "there is no link to its owner '" + owner.node() + "'"
                    + (previous == null ? " yet" : ": " + previous.endReason());
            return links.open(owner.address(), vpnName);
        }
        return null;
    }

    /** Feeds {@link SeenCommits}. The earlier owner comes first, so that its last commit number is compared with its successor's first. */
    private void recordCommits() {
        record(lastOwned);
        ClusterLink current = link;
        if (current != null && current.epoch() > 0) {
            commits.observe(current.epoch(), current.terms().openingCommitNo(), current.seenCommitNo());
        }
        lastOwned = engine.owned(vpnName);
        record(lastOwned);
    }

    private void record(@Nullable OwnedEpoch owned) {
        if (owned != null) {
            commits.observe(owned.epoch(), owned.openingCommitNo(), owned.lastCommitNo());
        }
    }
}
