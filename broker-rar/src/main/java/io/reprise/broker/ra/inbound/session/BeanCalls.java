package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.model.spi.management.MessageTimes;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.server.UsedResources;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tracks which thread of one bean has which message, how long its messages take, and which of its failures have been logged. Thread-safe. */
public final class BeanCalls {
    private static final System.Logger LOG = SafeLogger.of(BeanCalls.class);

    private final Map<Thread, Running> running = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<Void>> foreignBatches = ConcurrentHashMap.newKeySet();
    private final UsedResources resources = new UsedResources();
    private final MessageTimes times = new MessageTimes();
    private final BeanFailureLog failures;
    private final InstantSource clock;
    private final Predicate<Delivery> inOutage;

    private record Running(Delivery delivery, long startMillis) {}

    private volatile String creationFailure = "";
    private volatile String endpointName = "";

    /** @param inOutage whether a delivery is a probe, or the retry of an uncounted failure */
    public BeanCalls(String bean, InstantSource clock, Predicate<Delivery> inOutage) {
        this.inOutage = inOutage;
        this.clock = clock;
        this.failures = new BeanFailureLog(line -> LOG.log(System.Logger.Level.WARNING, bean + ": " + line), clock);
    }

    /** Records that the calling thread passes a message to the bean. */
    void begin(Delivery delivery) {
        resources.enter();
        running.put(Thread.currentThread(), new Running(delivery, clock.millis()));
    }

    /** Called before a batch's next message, or after the transaction's commit. So the last message's time includes that commit. */
    void end() {
        resources.leave();
        Running call = running.remove(Thread.currentThread());
        if (call != null) {
            times.record(clock.millis() - call.startMillis());
        }
    }

    public MessageTimes times() {
        return times;
    }

    public void boundTo(String endpoint) {
        endpointName = endpoint;
    }

    /** Returns the endpoint of the bean's latest flow. */
    String endpointName() {
        return endpointName;
    }

    /** Records that another bean's {@link DeliveryBatch} may call this bean until it has ended. */
    void expectFrom(CompletableFuture<Void> batchEnd) {
        foreignBatches.add(batchEnd);
        batchEnd.thenRun(() -> foreignBatches.remove(batchEnd));
    }

    /** Completes when the batches that are open now have ended. */
    public CompletableFuture<Void> endOfForeignBatches() {
        return CompletableFuture.allOf(foreignBatches.toArray(CompletableFuture<?>[]::new));
    }

    /** @param failure null if only its acknowledgement failed */
    void failed(Delivery delivery, @Nullable DeliveryFailure failure) {
        failures.failed(delivery, failure);
    }

    /** Whether the log has a recent stack trace like that of the calling thread's failure. If not, the caller must log it. */
    boolean repeats(Throwable thrown) {
        Running call = running.get(Thread.currentThread());
        return call != null && !failures.tryTrace(BeanFailures.describe(thrown), inOutage.test(call.delivery()));
    }

    public List<ManagedActivation.Call> list() {
        return running.entrySet().stream()
                .map(each -> new ManagedActivation.Call(
                        each.getValue().delivery().msgId(),
                        Duration.ofMillis(
                                Math.max(0, clock.millis() - each.getValue().startMillis())),
                        each.getKey()))
                .toList();
    }

    public UsedResources usedResources() {
        return resources;
    }

    /** Remembers that the container could not create the bean, until a delivery reaches it. */
    void noteCreation(DeliveryAttempt attempt) {
        Throwable thrown = attempt.failure();
        if (!attempt.wasRefused()) {
            creationFailure = "";
        } else if (thrown != null && ContainerRefusals.isCreationFailure(thrown)) {
            creationFailure = "The server cannot create an instance of the bean, so its messages wait: "
                    + BeanFailures.describe(thrown).rootCause().summary();
        }
    }

    /** Returns an empty text if there is none. */
    String creationFailure() {
        return creationFailure;
    }
}
