package io.reprise.broker.ra.environment;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ThreadFailures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which bean's task gets a thread. All beans together run tasks up to a ceiling, and a bean that runs none may start one beyond
 * it. A free thread goes to the bean that has the fewest. Each session has at most two tasks waiting. Thread-safe.
 */
public final class DeliveryThreads implements ApplicationThreads {
    static final String PROPERTY = "reprise.maxDeliveryThreads";

    /** Below the 200 connections of a pooled connection factory, so that blocked beans leave some for the others. */
    static final int DEFAULT_CEILING = 150;

    static final int MAX_CEILING = 10_000;

    /** Limits the tasks that only look for a message, because every session starts with one. */
    static final int MAX_POLLING = 32;

    private static final int MAX_PER_DATASOURCE = 8;
    private static final int MAX_NAMED_BEANS = 5;
    private static final Duration ALARM_INTERVAL = Duration.ofSeconds(1);

    private final int ceiling;
    private final Executor threads;
    private final AdapterExecutor server;
    private final Consumer<Optional<String>> alarm;

    // Guarded by this.
    private final Set<Lane> waitingLanes = new LinkedHashSet<>();
    private final Set<Lane> runningLanes = new HashSet<>();
    private final Map<String, Lane> dataSources = new HashMap<>();
    private int running;
    private int polling;
    private boolean watchesCeiling;

    private final AtomicInteger waiting = new AtomicInteger();

    /** Set while the thread's task has not reached application code. */
    private final ThreadLocal<Boolean> isPolling = ThreadLocal.withInitial(() -> false);

    private record Admitted(Lane lane, Runnable task) {}

    /**
     * @param threads starts each task at once, without blocking
     * @param server provides the timer
     * @param alarm gets a description every second while the ceiling is reached, and then an empty one
     */
    public DeliveryThreads(int ceiling, Executor threads, AdapterExecutor server, Consumer<Optional<String>> alarm) {
        this.ceiling = ceiling;
        this.threads = threads;
        this.server = server;
        this.alarm = alarm;
    }

    /** Returns the configured ceiling, or throws a {@code BrokerException}. */
    public static int readCeiling(Properties properties) {
        String value = properties
                .getProperty(PROPERTY, Integer.toString(DEFAULT_CEILING))
                .strip();
        int threads = value.matches("\\+?\\d{1,9}") ? Integer.parseInt(value) : 0;
        if (threads < 1 || threads > MAX_CEILING) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, PROPERTY + " = '" + value + "'; allowed: 1 to " + MAX_CEILING);
        }
        return threads;
    }

    @Override
    public AdapterExecutor forBean(String name) {
        return new Lane(name, Integer.MAX_VALUE);
    }

    @Override
    public synchronized Executor forDataSource(String jndiName) {
        Lane lane = dataSources.computeIfAbsent(jndiName, name -> new Lane("the test of " + name, MAX_PER_DATASOURCE));
        return task -> lane.execute(() -> {
            lane.beforeApplicationCode();
            task.run();
        });
    }

    private synchronized void submit(Lane lane, Runnable task) {
        lane.tasks.add(task);
        waitingLanes.add(lane);
        waiting.incrementAndGet();
        startAdmitted();
    }

    private void startAdmitted() {
        for (Admitted next = admit(); next != null; next = admit()) {
            Admitted first = next;
            threads.execute(() -> work(first));
        }
    }

    /** Takes the next task that may run now, and counts it as running. Requires the monitor. */
    private @Nullable Admitted admit() {
        Lane lane = polling < MAX_POLLING ? neediestLane() : null;
        if (lane == null || (lane.running > 0 && running >= ceiling)) {
            return null;
        }
        Runnable task = lane.tasks.remove();
        waitingLanes.remove(lane);
        if (!lane.tasks.isEmpty()) {
            waitingLanes.add(lane);
        }
        waiting.decrementAndGet();
        runningLanes.add(lane);
        lane.running++;
        polling++;
        if (++running >= ceiling && !watchesCeiling) {
            watchCeiling();
        }
        return new Admitted(lane, task);
    }

    /** Of the lanes with the fewest threads, returns the one that has waited longest. */
    private @Nullable Lane neediestLane() {
        Lane neediest = null;
        for (Lane lane : waitingLanes) {
            if (lane.running < lane.maxThreads && (neediest == null || lane.running < neediest.running)) {
                neediest = lane;
            }
        }
        return neediest;
    }

    private void work(Admitted first) {
        for (Admitted current = first; current != null; current = finish(current.lane())) {
            isPolling.set(true);
            try {
                current.task().run();
            } catch (RuntimeException | Error e) {
                ThreadFailures.log("A task of " + current.lane().name, " failed", e);
            }
        }
    }

    /** Returns the calling thread's next task, if there is one. */
    private synchronized @Nullable Admitted finish(Lane lane) {
        polling -= isPolling.get() ? 1 : 0;
        isPolling.set(false);
        running--;
        if (--lane.running == 0) {
            runningLanes.remove(lane);
        }
        Admitted next = admit();
        startAdmitted();
        return next;
    }

    private synchronized boolean isLessThanHalfUsed() {
        return running + waiting.get() < ceiling / 2;
    }

    private synchronized void stopPolling() {
        isPolling.set(false);
        polling--;
        startAdmitted();
    }

    private void watchCeiling() {
        watchesCeiling = true;
        server.schedule(ALARM_INTERVAL, () -> {
            Optional<String> reached = describeCeiling();
            alarm.accept(reached);
            synchronized (this) {
                watchesCeiling = false;
                if (reached.isPresent() || running >= ceiling) {
                    watchCeiling();
                }
            }
        });
    }

    private synchronized Optional<String> describeCeiling() {
        if (running < ceiling) {
            return Optional.empty();
        }
        return Optional.of(running + " threads are busy, and the system property " + PROPERTY + " is " + ceiling
                + ". Most are used by "
                + runningLanes.stream()
                        .sorted(Comparator.<Lane>comparingInt(lane -> -lane.running)
                                .thenComparing(lane -> lane.name))
                        .limit(MAX_NAMED_BEANS)
                        .map(lane -> lane.name + " (" + lane.running + ")")
                        .collect(Collectors.joining(", ")));
    }

    /** The tasks of one bean or datasource. Guarded by the enclosing object. */
    private final class Lane implements AdapterExecutor {
        private final String name;
        private final int maxThreads;
        private final Queue<Runnable> tasks = new ArrayDeque<>();
        private int running;

        Lane(String name, int maxThreads) {
            this.name = name;
            this.maxThreads = maxThreads;
        }

        @Override
        public void execute(Runnable task) {
            submit(this, task);
        }

        @Override
        public ScheduledTask schedule(Duration delay, Runnable task) {
            return server.schedule(delay, () -> execute(task));
        }

        @Override
        public int waitingTasks() {
            return waiting.get();
        }

        @Override
        public boolean hasSpareThreads() {
            return isLessThanHalfUsed();
        }

        @Override
        public void beforeApplicationCode() {
            if (isPolling.get()) {
                stopPolling();
            }
        }
    }
}
