package io.reprise.broker.web;

import static io.reprise.broker.web.Waiting.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Replaces the server's executors. Periodic tasks run only when a test triggers them. */
public final class ManualTickExecutor extends ScheduledThreadPoolExecutor {
    private static final String KEEP_ALIVE_SCHEDULE = "15 SECONDS, 15";
    private static final String CONSUMER_SCHEDULE = "1 SECONDS, 1";

    private final Map<String, Runnable> periodic = new ConcurrentHashMap<>();

    private final AtomicInteger unfinished = new AtomicInteger();

    public ManualTickExecutor() {
        super(2);
    }

    @Override
    public void execute(Runnable task) {
        unfinished.incrementAndGet();
        super.execute(() -> {
            try {
                task.run();
            } finally {
                unfinished.decrementAndGet();
            }
        });
    }

    /** Waits for all submitted tasks, including those that they submit. Fails if they loop. */
    public void awaitIdle() {
        await().until(() -> unfinished.get() == 0);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable command, long initialDelay, long period, TimeUnit unit) {
        String scheduleKey = initialDelay + " " + unit + ", " + period;
        if (!List.of(KEEP_ALIVE_SCHEDULE, CONSUMER_SCHEDULE).contains(scheduleKey)) {
            throw new AssertionError(
                    "every " + scheduleKey + ": live streams tick every 15 s, and consumers every second");
        }
        periodic.put(scheduleKey, command);
        return schedule(() -> {}, 1, TimeUnit.DAYS);
    }

    /** Runs the keep-alive task of live streams. */
    void runKeepAlive() {
        run(KEEP_ALIVE_SCHEDULE);
    }

    /** Runs the task in which HTTP consumers check their time-outs. */
    public void runConsumerTimeouts() {
        run(CONSUMER_SCHEDULE);
    }

    private void run(String scheduleKey) {
        periodic.getOrDefault(scheduleKey, () -> {}).run();
    }
}
