package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.ra.environment.AdapterExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The {@code maxSession} turns of one flow. A session needs a turn to ask for a message and to call the bean [ADR 57].
 *
 * <ol>
 *   <li>A session that only waits for the broker's commit gives up its turn.
 *   <li>That turn stays free while another session has found no message. Otherwise the session that has waited least gets it, or a new, spare one.
 *   <li>After its commit, the session takes a free turn, or waits for one without a thread.
 *   <li>A session that has waited for long is closed, so the bean keeps only the spares that it needs. At least {@code maxSession} remain.
 *   <li>When the flow has ended, each turn passes to the next flow as soon as no session has it.
 * </ol>
 *
 * <p>Thread-safe. It calls nothing under its monitor.
 */
public final class SessionTurns {
    static final int MAX_SPARE_SESSIONS = 32;
    private static final Duration RETIREMENT_INTERVAL = Duration.ofMillis(500);

    private final AdapterExecutor executor;
    private final Runnable openSpare;
    private final List<CompletableFuture<Void>> passedOn;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int sessions;
    private int maxSessions;
    private int freeTurns;
    private int idleSessions;
    private int passedTurns;
    private long sweeps;
    private boolean sweeping;
    private boolean ended;

    private record Waiting(Seat seat, Runnable resume, Runnable retire, long sinceSweep) {}

    /** @param openSpare opens a session with a {@linkplain #seat new seat}. If it cannot, it retires that seat */
    public SessionTurns(int turns, AdapterExecutor executor, Runnable openSpare) {
        this.executor = executor;
        this.openSpare = openSpare;
        this.sessions = turns;
        this.maxSessions = turns + MAX_SPARE_SESSIONS;
        this.passedOn =
                Stream.generate(CompletableFuture<Void>::new).limit(turns).toList();
    }

    /** Returns the seat of one of the first sessions, or of a spare that this has asked for. It has a turn. */
    public Seat seat() {
        return new Seat();
    }

    /** Completes when this many turns, plus one, have passed to the next flow. */
    public CompletableFuture<Void> passedOn(int index) {
        return passedOn.get(index);
    }

    public int turns() {
        return passedOn.size();
    }

    /** Includes the spares that are being opened. */
    public synchronized int sessions() {
        return sessions;
    }

    /** Gives out the free turns, and returns what starts their new holders. Requires the monitor. */
    private List<Runnable> assignFreeTurns() {
        List<Runnable> starts = new ArrayList<>(0);
        for (; freeTurns > 0; freeTurns--) {
            if (ended) {
                CompletableFuture<Void> turn = passedOn.get(passedTurns++);
                starts.add(() -> turn.complete(null));
            } else if (idleSessions == 0 && !waiting.isEmpty()) {
                Waiting next = waiting.removeLast();
                next.seat().hasTurn = true;
                starts.add(next.resume());
            } else if (idleSessions == 0 && sessions < maxSessions) {
                sessions++;
                starts.add(() -> executor.execute(openSpare));
            } else {
                break;
            }
        }
        return starts;
    }

    private void change(Runnable change) {
        List<Runnable> starts;
        synchronized (this) {
            change.run();
            starts = assignFreeTurns();
        }
        starts.forEach(Runnable::run);
    }

    /** Closes the sessions that have waited since before the last sweep. */
    private void sweep() {
        List<Runnable> retirements = new ArrayList<>();
        boolean again;
        synchronized (this) {
            while (!waiting.isEmpty() && waiting.element().sinceSweep() < sweeps) {
                Waiting oldest = waiting.remove();
                oldest.seat().retired = true;
                retirements.add(oldest.retire());
            }
            sweeps++;
            sweeping = !waiting.isEmpty();
            again = sweeping;
        }
        if (again) {
            executor.schedule(RETIREMENT_INTERVAL, this::sweep);
        }
        retirements.forEach(Runnable::run);
    }

    /** One session's part. Its methods are called by one thread at a time. */
    public final class Seat {
        private volatile boolean hasTurn = true;
        private boolean idle;
        private boolean retired;

        private Seat() {}

        public boolean hasTurn() {
            return hasTurn;
        }

        /** Records whether the session has found no message. */
        public void setIdle(boolean now) {
            if (idle != now && hasTurn) {
                change(() -> {
                    idle = now;
                    idleSessions += now ? 1 : -1;
                });
            }
        }

        /** A session without a turn still has its thread, so the server's threads must suffice for both. */
        boolean mayGiveUpTurn() {
            return hasTurn && executor.hasSpareThreads();
        }

        void giveUpTurn() {
            change(this::freeTurn);
        }

        /**
         * Returns true if the session has a turn now. Otherwise one of the two actions runs later, unless the flow ends.
         *
         * @param resume runs when it has a turn; must not block
         * @param retire closes the session, which is no longer needed
         */
        public boolean takeTurn(Runnable resume, Runnable retire) {
            if (hasTurn) {
                return true;
            }
            boolean startsSweeping;
            synchronized (SessionTurns.this) {
                if (freeTurns > 0) {
                    freeTurns--;
                    hasTurn = true;
                    return true;
                }
                waiting.add(new Waiting(this, resume, retire, sweeps));
                startsSweeping = !sweeping;
                sweeping = true;
            }
            if (startsSweeping) {
                executor.schedule(RETIREMENT_INTERVAL, SessionTurns.this::sweep);
            }
            return false;
        }

        /** A session that was not retired closes only because its flow has ended. */
        public void close() {
            change(() -> {
                ended |= !retired;
                sessions--;
                waiting.removeIf(entry -> entry.seat() == this);
                freeTurn();
            });
        }

        /** The flow goes on with the sessions that it has, so that it does not retry in a loop. */
        public void retireUnopened() {
            change(() -> {
                sessions--;
                maxSessions = turns();
                freeTurn();
            });
        }

        private void freeTurn() {
            freeTurns += hasTurn ? 1 : 0;
            hasTurn = false;
        }
    }
}
