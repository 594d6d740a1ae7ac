package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.work.Uninterruptibly;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each one-phase commit of a broker a {@link CommitTicket}, with which it looks up the outcome if the commit is
 * interrupted [LOG.md L25]. Thread-safe.
 *
 * <p>Waits are counted in polls rather than elapsed time, so that a pause of this process does not use them up.
 */
public final class OnePhaseCommits {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration FIRST_ANSWER_WAIT = Duration.ofSeconds(1);

    private final BooleanSupplier brokerStopped;
    private final Limits limits;
    private final InstantSource clock = InstantSource.system();
    private final SecureRandom channelIdSource = new SecureRandom();

    /** The latest ticket of each ticket series (channel) that no commit is using. There are only as many as were needed at one time. */
    private final Deque<CommitTicket> idle = new ConcurrentLinkedDeque<>();

    private volatile @Nullable TransactionHost host;

    /** The minimum wait for an outcome, even if the transaction's timeout is shorter, and the wait while the server is stopping. */
    record Limits(Duration minWait, Duration stopWait) {
        /** Both waits are longer than a failover. */
        static final Limits DEFAULT = new Limits(Duration.ofSeconds(30), Duration.ofSeconds(10));
    }

    OnePhaseCommits(BooleanSupplier brokerStopped, Limits limits) {
        this.brokerStopped = brokerStopped;
        this.limits = limits;
    }

    /** Sets the host unless one is set. The first host is kept, because it belongs to the adapter that stops last. */
    public synchronized void setHostIfAbsent(TransactionHost server) {
        if (host == null) {
            host = server;
        }
    }

    boolean isStopping() {
        TransactionHost server = host;
        return server != null && server.isStopping();
    }

    /** Runs {@code commit}, and waits up to the transaction's timeout if the outcome is unknown. */
    CommitOutcome commit(VpnAccess access, Branch branch, Duration timeout, Supplier<CommitOutcome> commit) {
        CommitTicket last = idle.pollFirst();
        CommitTicket ticket =
                (last == null ? new CommitTicket(channelIdSource.nextLong(), 0) : last).next(clock.millis());
        branch.unit().ticket(ticket);
        CommitOutcome outcome = commit.get();
        if (outcome instanceof Unknown interruption) {
            outcome = resolve(
                    access,
                    vpn -> vpn.submit(WorkUnit.resolving(ticket)),
                    Math.max(polls(timeout), polls(limits.minWait())),
                    outcome);
            if (outcome instanceof Rejected) {
                outcome = new Rejected(ErrorCode.NOT_STORED, "cancelled after an interruption: " + interruption.text());
            }
        }
        if (outcome instanceof Unknown unknown) {
            TransactionHost server = host;
            if (server != null) {
                server.outcomeUnknown(access.name(), branch.id().id(), unknown.text());
            }
        } else {
            idle.addFirst(ticket);
        }
        return outcome;
    }

    /** Ends the lease of a slot, and waits through a failover until the VPN's owner has resolved it. */
    CommitOutcome awaitSlot(VpnAccess access, SlotLease.Id lease) {
        Function<VpnSpi, PendingOutcome> query = vpn -> vpn.completeSlot(lease, true);
        CompletableFuture<CommitOutcome> answer = queryOutcome(access, query);
        if (Uninterruptibly.awaitDone(answer, FIRST_ANSWER_WAIT.toNanos()) && isDefinite(answer.join())) {
            return answer.join();
        }
        CommitOutcome outcome =
                resolve(access, query, polls(limits.minWait()), new Unknown("The slot is not resolved yet"));
        // Only the first query may have seen the fold.
        return answer.getNow(outcome) instanceof Stored stored ? stored : outcome;
    }

    private CommitOutcome resolve(
            VpnAccess access, Function<VpnSpi, PendingOutcome> query, long maxPolls, CommitOutcome unknown) {
        boolean interrupted = false;
        long pollsLeft = maxPolls;
        CompletableFuture<CommitOutcome> answer = queryOutcome(access, query);
        try {
            while (pollsLeft-- > 0 && !brokerStopped.getAsBoolean()) {
                if (isDefinite(answer.getNow(unknown))) {
                    break;
                }
                interrupted |= pause();
                if (answer.isDone() && !isDefinite(answer.join())) {
                    answer = queryOutcome(access, query);
                }
                if (pollsLeft % 10 == 0 && isStopping()) {
                    pollsLeft = isUnavailable(access) ? 0 : Math.min(pollsLeft, polls(limits.stopWait()));
                }
            }
            return isDefinite(answer.getNow(unknown)) ? answer.join() : unknown;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static CompletableFuture<CommitOutcome> queryOutcome(
            VpnAccess access, Function<VpnSpi, PendingOutcome> query) {
        CompletableFuture<CommitOutcome> answer = new CompletableFuture<>();
        try {
            query.apply(access.vpn()).whenSettled(Runnable::run, answer::complete);
        } catch (BrokerException e) {
            answer.complete(new Rejected(e.code(), String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            answer.complete(new Unknown(e.toString()));
        }
        return answer;
    }

    /** Whether the answer decides the commit: stored, never stored, or VPN deleted. Other rejections mean that only the query failed. */
    private static boolean isDefinite(CommitOutcome answer) {
        return answer instanceof Stored
                || BranchCompleter.isUnknownBranch(answer)
                || (answer instanceof Rejected rejected && rejected.code() == ErrorCode.NOT_FOUND);
    }

    private static boolean isUnavailable(VpnAccess access) {
        try {
            access.vpn().requireAvailable();
            return false;
        } catch (RuntimeException e) {
            return true;
        }
    }

    private static long polls(Duration wait) {
        return wait.dividedBy(POLL_INTERVAL);
    }

    /** Waits before the next poll, and returns whether the thread was interrupted. */
    private static boolean pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        return interrupted;
    }
}
