package io.reprise.broker.web.undertow;

import io.reprise.broker.model.work.Uninterruptibly;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the requests in the web module, so that it can answer them before it stops. Thread-safe. */
final class RunningRequests {
    private final AttachmentKey<AtomicBoolean> counted = AttachmentKey.create(AtomicBoolean.class);

    /** Includes one for the module itself, until it drains. Zero is final. */
    private final AtomicInteger running = new AtomicInteger(1);

    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private volatile boolean draining;

    /** Counts a request until it is complete. Returns false if the module is stopping. */
    boolean admit(HttpServerExchange exchange) {
        if (draining || running.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return false;
        }
        exchange.putAttachment(counted, new AtomicBoolean(true));
        exchange.addExchangeCompleteListener((completed, next) -> {
            release(completed);
            next.proceed();
        });
        return true;
    }

    /** Stops counting a request. Does nothing if it is not counted. */
    void release(HttpServerExchange exchange) {
        AtomicBoolean isCounted = exchange.getAttachment(counted);
        if (isCounted != null && isCounted.getAndSet(false)) {
            countDown();
        }
    }

    /** Admits no further request, and waits for the running ones. Call it once. */
    void drain(Duration limit) {
        draining = true;
        countDown();
        Uninterruptibly.awaitDone(drained, limit.toNanos());
    }

    private void countDown() {
        if (running.decrementAndGet() == 0) {
            drained.complete(true);
        }
    }
}
