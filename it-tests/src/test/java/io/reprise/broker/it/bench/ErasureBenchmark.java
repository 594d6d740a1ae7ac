package io.reprise.broker.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.io.PrintStream;
import java.time.Duration;
import java.util.stream.IntStream;

/** The row {@code erase} of {@link EngineBenchmark}: erases 100 logged messages by a selector, on an idle VPN and beside other traffic. */
final class ErasureBenchmark {
    private static final int LOGGED = Integer.getInteger("bench.logged", 1_000_000);
    private static final int PER_COMMIT = Integer.getInteger("bench.loggedPerCommit", 20);
    private static final int ERASED = 100;
    private static final int BODY_BYTES = 1024;

    private final PrintStream out = System.out;
    private final BrokerSpi broker;
    private final Erasures erasures;
    private int nextCustomer;

    ErasureBenchmark(BrokerSpi engine) {
        this.broker = engine;
        this.erasures = engine.replay().erasures(Caller.management(Broker.DEFAULT_VPN));
    }

    /** Spreads each customer's messages over the whole log, and then stops logging. */
    void fillLog() {
        AdministrationSpi administration = broker.administration(Broker.DEFAULT_VPN);
        ReplayLogSettings settings =
                ReplayLogSettings.DEFAULTS.with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L + LOGGED / 500);
        administration.createReplayLog("log", settings.with(ReplayLogAttributes.INGRESS_ENABLED, true));
        VpnSpi vpn = broker.vpn(Broker.DEFAULT_VPN);
        for (int first = 0; first < LOGGED; first += PER_COMMIT) {
            WorkUnit unit = new WorkUnit();
            IntStream.range(first, Math.min(LOGGED, first + PER_COMMIT))
                    .forEach(number -> unit.publish(order(number % (LOGGED / ERASED))));
            vpn.commit(unit).orThrow();
        }
        administration.changeReplayLog("log", settings.with(ReplayLogAttributes.INGRESS_ENABLED, false), -1);
    }

    private static Message order(int customer) {
        return Message.to(TopicName.of("orders"))
                .property("customer", customer)
                .bytes(new byte[BODY_BYTES])
                .build();
    }

    void eraseIdle() {
        CpuTime before = CpuTime.now();
        erase("erase-idle");
        out.printf("%-12s %s%n", "erase-idle", CpuTime.now().since(before).perMessage(LOGGED));
    }

    private void erase(String row) {
        long startNanos = System.nanoTime();
        String id = erasures.start(ErasureCriteria.ofSelector("customer = " + nextCustomer++), false, "bench")
                .id();
        ErasureView job = await().atMost(Duration.ofMinutes(10))
                .until(() -> erasures.find(id).orElseThrow(), view -> view.state() == ErasureState.COMPLETE);
        assertThat(job.matchedMsgs()).isEqualTo(ERASED);
        out.printf(
                "%-12s %9.1f s for %d of %d messages, in a heap of %d MiB%n",
                row,
                (System.nanoTime() - startNanos) / 1e9,
                ERASED,
                LOGGED,
                Runtime.getRuntime().maxMemory() >> 20);
    }

    /** Compares the rate of running traffic during an erasure with its rate before and after. */
    void eraseBeside(ReceiveCounter received, BenchOptions options) {
        Runnable pause = () -> await().pollDelay(options.window()).forever().until(() -> true);
        // Warms the traffic up.
        pause.run();
        double before = rate(received, pause);
        for (int round = 0; round < options.rounds(); round++) {
            double during = rate(received, () -> erase("erase-busy"));
            double after = rate(received, pause);
            out.printf(
                    "%-12s %9.0f/s during the erasure, %.0f/s before, %.0f/s after: %.1f %% slower%n",
                    "mdb-15", during, before, after, 100 * (1 - 2 * during / (before + after)));
            before = after;
        }
    }

    private static double rate(ReceiveCounter received, Runnable period) {
        long startNanos = System.nanoTime();
        long before = received.total();
        period.run();
        return new Window(startNanos, System.nanoTime()).perSecond(received.total() - before);
    }
}
