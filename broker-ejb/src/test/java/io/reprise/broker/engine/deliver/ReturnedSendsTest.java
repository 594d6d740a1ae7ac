package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Another thread sends two messages after each of a consumer's loops. */
class ReturnedSendsTest {
    private static final Delivery MESSAGE = (Delivery) Proxy.newProxyInstance(
            Delivery.class.getClassLoader(), new Class<?>[] {Delivery.class}, (self, method, arguments) -> null);

    private final PollLoop loop = new PollLoop();

    private static final class Send extends ReturnedSend {
        Send() {
            super(Message.to(TopicName.queueTopic("q")).build(), "", 0, () -> SendKind.ORDINARY);
        }

        @Override
        public boolean await() {
            return true;
        }
    }

    @Test
    void tenBatchesAreNotAwaitedAfterEachThousand() {
        assertThat(unawaitedBatches(PollWait.LIMITED, 2_030))
                .isEqualTo(IntStream.concat(IntStream.range(1_000, 1_010), IntStream.range(2_010, 2_020))
                        .boxed()
                        .toList());
    }

    @Test
    void anEmptyLoopBeginsTheCountAnew() {
        assertThat(unawaitedBatches(PollWait.LIMITED, 1_001)).containsExactly(1_000, 1_001);

        loop.took(System.nanoTime(), null);

        assertThat(unawaitedBatches(PollWait.LIMITED, 1_000)).containsExactly(1_000);
    }

    @Test
    void everyBatchIsAwaitedIfPollsAlwaysWait() {
        assertThat(unawaitedBatches(PollWait.ALWAYS, 1_010)).isEmpty();
    }

    /** Returns the numbers of the loops after which a poll would not wait. */
    private List<Integer> unawaitedBatches(PollWait pollWait, int loops) {
        return IntStream.rangeClosed(1, loops)
                .filter(number -> !waitsAfterLoop(new ReturnedSends<>(pollWait)))
                .boxed()
                .toList();
    }

    private boolean waitsAfterLoop(ReturnedSends<Send> sends) {
        long startNanos = System.nanoTime();
        loop.took(startNanos, MESSAGE);
        loop.took(startNanos + 1, null);
        sends.add(new Send());
        sends.add(new Send());
        return !sends.awaitedBefore(System.nanoTime(), send -> true, loop).isEmpty();
    }
}
