package io.reprise.broker.engine.state;

import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static io.reprise.broker.engine.fixture.ScalingBroker.toQueue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.testing.Seeds;
import java.time.Duration;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A VPN with a million waiting messages opens in about the same time, however their ids are spread over its queues. */
@Tag("bench")
class OpenScalingTest {
    private static final int MESSAGES = Integer.getInteger("bench.openMessages", 1_000_000);
    private static final int PER_TRANSACTION = 500;
    private static final int OPENS = 5;
    private static final Random RANDOM = new Random(Seeds.seed());

    private static double tidySeconds;

    @SuppressWarnings("ImmutableEnumChecker")
    enum Shape {
        TWO_BLOCKS(2, i -> to(i < MESSAGES / 2 ? 0 : 1)),
        INTERLEAVED(2, i -> to(i % 3 / 2)),
        /** A random one of every five messages is consumed. */
        SCATTERED_ACKNOWLEDGEMENTS(
                1, i -> to(0).type(i % 5 == Math.floorMod(new Random(i / 5).nextLong(), 5) ? "done" : null)),
        THOUSAND_QUEUES(1_000, i -> to(RANDOM.nextInt(1_000))),
        PRIORITIES_AND_EXPIRY(
                2,
                i -> to(RANDOM.nextInt(2))
                        .priority(RANDOM.nextInt(10))
                        .ttlMillis(Duration.ofHours(1 + RANDOM.nextInt(100)).toMillis()));

        final int queues;
        final IntFunction<MessageBuilder> messages;

        Shape(int queues, IntFunction<MessageBuilder> messages) {
            this.queues = queues;
            this.messages = messages;
        }

        private static MessageBuilder to(int queue) {
            return toQueue("q" + queue, 10);
        }
    }

    @BeforeAll
    static void measureTheTidyCase() {
        openSeconds(Shape.TWO_BLOCKS); // warm-up
        tidySeconds = openSeconds(Shape.TWO_BLOCKS);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TWO_BLOCKS")
    void opensWithinTwiceTheTimeOfTwoBlocks(Shape shape) {
        assertThat(openSeconds(shape)).isLessThan(2 * tidySeconds);
    }

    @Test
    void theSurvivorsOfAsManyMessagesOpenWithinTwiceThatTime() {
        try (ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.SPARSE)) {
            broker.createQueues("q", 0, 1);
            broker.publish(MESSAGES, PER_TRANSACTION, i -> Shape.to(0).build());
            broker.drain("q0", MESSAGES, PER_TRANSACTION);

            assertThat(medianOpenSeconds(broker, "SURVIVORS", MESSAGES / ScalingBroker.CONSUMED_PER_SURVIVOR))
                    .isLessThan(2 * tidySeconds);
        }
    }

    private static double openSeconds(Shape shape) {
        try (ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY)) {
            int acknowledged = shape == Shape.SCATTERED_ACKNOWLEDGEMENTS ? MESSAGES / 4 : 0;
            broker.createQueues("q", 0, shape.queues);
            broker.publish(
                    MESSAGES + acknowledged,
                    PER_TRANSACTION,
                    i -> shape.messages.apply(i).build());
            if (acknowledged > 0) {
                broker.drain(
                        new BindRequest(
                                EndpointKind.QUEUE,
                                "q0",
                                "test",
                                "JMSType = 'done'",
                                Prefetch.INHERIT,
                                RedeliveryOverride.NONE),
                        acknowledged,
                        PER_TRANSACTION);
            }

            return medianOpenSeconds(broker, shape.name(), MESSAGES);
        }
    }

    private static double medianOpenSeconds(ScalingBroker broker, String label, int messages) {
        double[] seconds =
                DoubleStream.generate(broker::reopen).limit(OPENS).sorted().toArray();
        assertThat(broker.core().summary().spooledMessages()).isEqualTo(messages);
        return report(label + ", open, s", seconds[OPENS / 2]);
    }
}
