package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a delivery's transaction timed out because the container held the call back. WildFly waits for the application's
 * {@code @Startup} beans and for a free bean instance inside {@code onMessage}, while the transaction's clock runs. Jakarta Connectors
 * does not expose these waits, so this class looks at the delivery thread's stack: at a time-out, and once during a session's first
 * delivery. One per session. Thread-safe.
 */
public final class ContainerWait {
    /** Well below the shortest transaction time-out of one second. */
    private static final Duration SAMPLE_DELAY = Duration.ofMillis(100);

    private static final Set<String> WAITING_CLASSES = Set.of(
            "org.jboss.as.ee.component.deployers.StartupCountdown", "org.jboss.as.ejb3.pool.strictmax.StrictMaxPool");

    /** Appears once for each bean call on a stack. */
    public static final String BEAN_CALL = "org.jboss.as.ee.component.ViewService$View";

    private final AdapterExecutor executor;
    private @Nullable Thread deliveryThread;
    private AdapterExecutor.@Nullable ScheduledTask sample;
    private boolean beanWasReached;
    private boolean waited;
    private boolean timedOut;

    ContainerWait(AdapterExecutor executor) {
        this.executor = executor;
    }

    /** The calling thread begins a delivery. */
    synchronized void begin() {
        deliveryThread = Thread.currentThread();
        waited = false;
        timedOut = false;
        if (!beanWasReached) {
            sample = executor.schedule(SAMPLE_DELAY, this::sample);
        }
    }

    /** Called when the transaction was rolled back. If the caller is not the delivery thread, the transaction has timed out. */
    synchronized void rolledBack() {
        Thread thread = deliveryThread;
        if (thread == null || thread.equals(Thread.currentThread())) {
            return;
        }
        timedOut = true;
        if (isWaiting(thread.getStackTrace())) {
            waited = true;
            // Otherwise the bean would later run in a transaction that cannot commit.
            thread.interrupt();
        }
    }

    /** Ends the delivery and returns whether it timed out after waiting for the container. */
    synchronized boolean end(DeliveryAttempt attempt) {
        deliveryThread = null;
        if (sample != null) {
            sample.cancel();
            sample = null;
        }
        boolean excused = waited && timedOut;
        beanWasReached |= !excused && !attempt.wasRefused();
        return excused;
    }

    private synchronized void sample() {
        waited |= deliveryThread != null && isWaiting(deliveryThread.getStackTrace());
    }

    /** Whether the container is holding back {@code onMessage}. A wait in a nested bean call does not count: the message was seen. */
    private static boolean isWaiting(StackTraceElement[] stack) {
        List<String> callers = Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .dropWhile(name -> name.startsWith("java.") || name.startsWith("jdk."))
                .toList();
        return Collections.frequency(callers, BEAN_CALL) == 1 && WAITING_CLASSES.contains(callers.get(0));
    }
}
