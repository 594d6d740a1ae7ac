package io.reprise.broker.engine.maintenance;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Raises {@code task-failing} for each background task that keeps failing. Thread-safe. */
public final class TaskAlarm {
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Alarms alarms;
    private final String vpn;
    private final InstantSource clock;
    private final Supplier<String> databaseFault;
    private final Map<String, Instant> failingSince = new ConcurrentHashMap<>();

    /** @param databaseFault an outage, which fails every task and has its own alarm; empty if there is none */
    public TaskAlarm(Alarms alarms, String vpn, InstantSource clock, Supplier<String> databaseFault) {
        this.alarms = alarms;
        this.vpn = vpn;
        this.clock = clock;
        this.databaseFault = databaseFault;
    }

    /** Returns an action that runs a task and observes the result. */
    public Runnable watching(FaultTolerantTask task) {
        return () -> {
            task.run();
            observe(task.name(), task.lastFailure());
        };
    }

    /** @param failures why each task's last run failed, by name; empty or absent if it succeeded */
    public void observeAll(Map<String, String> failures) {
        failingSince.keySet().stream()
                .filter(task -> !failures.containsKey(task))
                .forEach(task -> observe(task, ""));
        failures.forEach(this::observe);
    }

    private void observe(String task, String failure) {
        if (!failure.isEmpty() && databaseFault.get().isEmpty()) {
            Instant now = clock.instant();
            if (!now.isBefore(failingSince.computeIfAbsent(task, first -> now).plus(GRACE))) {
                alarms.raise(AlarmCode.TASK_FAILING, vpn, task, failure, now);
            }
        } else if (failingSince.remove(task) != null) {
            alarms.clear(AlarmCode.TASK_FAILING, vpn, task, clock.instant());
        }
    }
}
