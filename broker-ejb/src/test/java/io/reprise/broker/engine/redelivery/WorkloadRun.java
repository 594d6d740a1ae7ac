package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.ScriptedBean.Result;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.work.ExponentialBackoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run of a {@link FailingWorkload} on the real engine and a test clock. The queue has a redelivery delay. */
final class WorkloadRun {
    private static final Duration TICK = Duration.ofMillis(50);

    /** As in the adapter, where a session waits from its second failure in a row. */
    private static final ExponentialBackoff SESSION_BACKOFF = new ExponentialBackoff(10, 2, 1_000);

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);
    private final FailingWorkload workload;
    private final ScriptedBean bean;
    private final int[] calls;
    private long elapsedMillis;
    private int sent;
    private int done;

    /** What became of the good messages. */
    record Totals(int done, long deadLettered) {}

    private WorkloadRun(FailingWorkload workload) {
        this.workload = workload;
        this.calls = new int[workload.load().messages()];
        EndpointSettings queue = ScriptedBean.queue(workload.groups() == 0 ? "plain" : "grouped")
                .with(Map.of(
                        "maxRedelivery",
                        workload.limit(),
                        "redeliveryDelayEnabled",
                        true,
                        "redeliveryDelayMaxInterval",
                        240_000));
        broker.administration().createEndpoint(EndpointKind.QUEUE, "q", queue, TestVpn.filters("t"));
        this.bean = new ScriptedBean(broker.broker(), workload.sessions(), "");
    }

    static Totals withBackoffOnly(FailingWorkload workload, Duration length) {
        return new WorkloadRun(workload).run(length);
    }

    static Totals withOutageSettings(FailingWorkload workload, Duration length, Duration interval) {
        WorkloadRun run = new WorkloadRun(workload);
        run.bean.enableProbes(5, interval);
        return run.run(length);
    }

    private Totals run(Duration length) {
        List<Session> sessions =
                IntStream.range(0, workload.sessions()).mapToObj(Session::new).toList();
        try (broker) {
            for (; elapsedMillis < length.toMillis() && done < calls.length; elapsedMillis += TICK.toMillis()) {
                sendDue();
                sessions.forEach(Session::work);
                broker.advance(TICK);
            }
            return new Totals(
                    done,
                    ScriptedBean.deadLetters(broker).keySet().stream()
                            .filter(text -> !workload.isPoison(Integer.parseInt(text)))
                            .count());
        }
    }

    private void sendDue() {
        for (; sent < calls.length && (long) sent * workload.load().gapMillis() <= elapsedMillis; sent++) {
            broker.vpn()
                    .commit(ScriptedBean.publishing(String.valueOf(sent), "g" + workload.groupOf(sent)))
                    .orThrow();
        }
    }

    private final class Session {
        private final int index;
        private @Nullable Delivery running;
        private Result result = Result.SUCCESS;
        private long busyUntilMillis;
        private int failures;

        Session(int index) {
            this.index = index;
        }

        void work() {
            if (running != null && elapsedMillis >= busyUntilMillis) {
                bean.finish(running, result, false);
                running = null;
                done += result == Result.SUCCESS ? 1 : 0;
                failures = result == Result.SUCCESS ? 0 : failures + 1;
                busyUntilMillis += SESSION_BACKOFF.millisAfter(failures - 1L);
            }
            if (elapsedMillis >= busyUntilMillis) {
                bean.start(index).ifPresent(this::call);
            }
        }

        private void call(Delivery delivery) {
            int message = Integer.parseInt(TestVpn.text(delivery));
            running = delivery;
            result = workload.resultOf(message, calls[message]++, elapsedMillis);
            busyUntilMillis = elapsedMillis
                    + (result == Result.SUCCESS
                            ? workload.load().callMillis()
                            : workload.fault().millis());
        }
    }
}
