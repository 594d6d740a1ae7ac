package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.model.message.Message;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs in its own JVM, to limit the heap and to disable the engine's assertions, which keep a record per message. */
@Tag("bench")
final class ColdBacklogTest {
    private static final int SMALL = 500_000;
    private static final int LARGE = 10_000_000;
    private static final int PER_TRANSACTION = 1_000;

    @ParameterizedTest
    @EnumSource
    @Timeout(900)
    void tenMillionMessagesFitASmallHeapAndDrainAsFastAsFew(ScalingBroker.Data data) throws Exception {
        assertThat(ChildJvm.measure(ColdBacklogTest.class, data.name())).isZero();
    }

    public static void main(String[] arguments) {
        try (ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.valueOf(arguments[0]))) {
            broker.engine().createQueue("q");
            DoubleSupplier shallow = () -> {
                fill(broker, SMALL);
                return drainRate(broker, SMALL);
            };
            median(shallow); // the JIT compiler takes much of the CPU during the first drains
            double small = median(shallow);
            fill(broker, LARGE);

            assertThat(median(() -> drainRate(broker, LARGE))).isGreaterThan(0.8 * small);
        }
    }

    private static double median(DoubleSupplier rate) {
        return DoubleStream.generate(rate).limit(3).sorted().toArray()[1];
    }

    private static void fill(ScalingBroker broker, int messages) {
        Message message = ScalingBroker.toQueue("q", 100).build();
        Runnable half = () -> broker.publish(messages / 2, PER_TRANSACTION, i -> message);
        CompletableFuture<Void> other = CompletableFuture.runAsync(half);
        half.run();
        other.join();
    }

    /** Restarts the engine, and times the next {@link #SMALL} messages of a backlog that was filled with this many. */
    private static double drainRate(ScalingBroker broker, int messages) {
        double reopenSeconds = report(messages + " messages, reopen, s", broker.reopen());
        double rate = report(messages + " messages, drained per s", 1e6 / broker.drain("q", SMALL, PER_TRANSACTION));
        report(messages + " messages, heap, MB", ScalingBroker.heapBytes() / 1e6);
        assertThat(reopenSeconds).isLessThan(10);
        return rate;
    }
}
