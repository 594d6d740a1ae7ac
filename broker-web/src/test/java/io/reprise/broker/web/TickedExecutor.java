package io.reprise.broker.web;

import static io.reprise.broker.web.Waiting.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The server's executors, whose periodic tasks come when a test says so. */
public final class TickedExecutor extends ScheduledThreadPoolExecutor {
    private static final String LIVE = "15 SECONDS, 15";
    private static final String RECEIVING = "1 SECONDS, 1";

    private final Map<String, Runnable> periodic = new ConcurrentHashMap<>();

    private final AtomicInteger unfinished = new AtomicInteger();

    public TickedExecutor() {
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
        String when = initialDelay + " " + unit + ", " + period;
        if (!List.of(LIVE, RECEIVING).contains(when)) {
            throw new AssertionError(
                    "every " + when + ": spec 3.4 says 15 s for live streams, consumers tick each second");
        }
        periodic.put(when, command);
        return schedule(() -> {}, 1, TimeUnit.DAYS);
    }

    /** Live streams show that they live. */
    void tick() {
        run(LIVE);
    }

    /** Consumers look at the time. */
    public void second() {
        run(RECEIVING);
    }

    private void run(String when) {
        periodic.getOrDefault(when, () -> {}).run();
    }
}
