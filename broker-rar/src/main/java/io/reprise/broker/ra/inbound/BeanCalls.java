package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.logging.FailureLog;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.ra.server.UsedResources;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tracks which thread of one bean has which message, and which of its failures have been logged. Thread-safe. */
final class BeanCalls {
    private static final System.Logger LOG = SafeLogger.of(BeanCalls.class);

    private final Map<Thread, Running> running = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<Void>> foreignBatches = ConcurrentHashMap.newKeySet();
    private final UsedResources resources = new UsedResources();
    private final FailureLog failures;
    private final InstantSource clock;
    private final Predicate<Delivery> inOutage;

    private record Running(Delivery delivery, long startMillis) {}

    /** @param inOutage whether a delivery is a probe, or the retry of an uncounted failure */
    BeanCalls(String bean, InstantSource clock, Predicate<Delivery> inOutage) {
        this.inOutage = inOutage;
        this.clock = clock;
        this.failures = new FailureLog(line -> LOG.log(System.Logger.Level.WARNING, bean + ": " + line), clock);
    }

    /** Records that the calling thread passes a message to the bean. */
    void begin(Delivery delivery) {
        resources.enter();
        running.put(Thread.currentThread(), new Running(delivery, clock.millis()));
    }

    void end() {
        resources.leave();
        running.remove(Thread.currentThread());
    }

    /** Records that another bean's {@link DeliveryBatch} may call this bean until it has ended. */
    void expectFrom(CompletableFuture<Void> batchEnd) {
        foreignBatches.add(batchEnd);
        batchEnd.thenRun(() -> foreignBatches.remove(batchEnd));
    }

    /** Completes when the batches that are open now have ended. */
    CompletableFuture<Void> endOfForeignBatches() {
        return CompletableFuture.allOf(foreignBatches.toArray(CompletableFuture<?>[]::new));
    }

    /** @param failure null if only its acknowledgement failed */
    void failed(Delivery delivery, @Nullable DeliveryFailure failure) {
        String type = failure == null
                ? "it was not acknowledged"
                : failure.rootCause().exceptionClass();
        String cause = failure == null ? type : failure.kind();
        failures.failed(kind(delivery, type), delivery.msgId(), delivery.deliveryCount(), cause);
    }

    /** Whether the log has the calling thread's failure already. */
    boolean repeats(Throwable thrown) {
        Running call = running.get(Thread.currentThread());
        return call != null
                && (call.delivery().deliveryCount() > 1 || inOutage.test(call.delivery()))
                && failures.hasLogged(kind(
                        call.delivery(),
                        BeanFailures.describe(thrown).rootCause().exceptionClass()));
    }

    /** Probes can take another message every second, so in an outage each cause is logged once an hour, whatever the message. */
    private String kind(Delivery delivery, String cause) {
        return (inOutage.test(delivery) ? clock.instant().truncatedTo(ChronoUnit.HOURS) : delivery.msgId()) + " "
                + cause;
    }

    List<ManagedActivation.Call> list() {
        return running.entrySet().stream()
                .map(each -> new ManagedActivation.Call(
                        each.getValue().delivery().msgId(),
                        Duration.ofMillis(
                                Math.max(0, clock.millis() - each.getValue().startMillis())),
                        each.getKey()))
                .toList();
    }

    UsedResources usedResources() {
        return resources;
    }
}
