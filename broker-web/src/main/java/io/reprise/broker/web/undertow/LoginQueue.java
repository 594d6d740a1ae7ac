package io.reprise.broker.web.undertow;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Lets a limited number of logins run at once. The others wait in order, without a thread. Thread-safe. */
final class LoginQueue {
    private final Set<CompletableFuture<Boolean>> waiting = new LinkedHashSet<>();
    private final int maxWaiting;
    private int free;

    LoginQueue(int maxRunning, int maxWaiting) {
        this.free = maxRunning;
        this.maxWaiting = maxWaiting;
    }

    /** Completes with whether the login may run. If it may, it must {@link #leave} once. */
    synchronized CompletableFuture<Boolean> enter() {
        if (free > 0) {
            free--;
            return CompletableFuture.completedFuture(true);
        }
        if (waiting.size() >= maxWaiting) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        waiting.add(turn);
        return turn;
    }

    /** Refuses a login, unless it already runs. */
    void cancel(CompletableFuture<Boolean> turn) {
        synchronized (this) {
            if (!waiting.remove(turn)) {
                return;
            }
        }
        turn.complete(false);
    }

    void leave() {
        CompletableFuture<Boolean> next;
        synchronized (this) {
            if (waiting.isEmpty()) {
                free++;
                return;
            }
            next = waiting.iterator().next();
            waiting.remove(next);
        }
        next.complete(true);
    }
}
