package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.topic.TopicName;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnansweredSendsTest {
    private static final TopicName POLLED = TopicName.of("polled");
    private static final Duration LIMIT = Duration.ofNanos(10);
    private static final PendingOutcome NEVER_ANSWERED = (PendingOutcome) Proxy.newProxyInstance(
            PendingOutcome.class.getClassLoader(),
            new Class<?>[] {PendingOutcome.class},
            (self, method, arguments) -> method.getName().equals("equals") ? self == arguments[0] : null);

    private long nowNanos;
    private final UnansweredSends sends = new UnansweredSends(() -> nowNanos);

    @Test
    void theLimitRunsFromTheOldestSend() {
        UnansweredSends.Send oldest = send(POLLED);
        nowNanos = 7;
        send(POLLED);
        assertThat(sends.leftNanos(LIMIT)).isEqualTo(3);

        nowNanos = 11;
        assertThat(sends.leftNanos(LIMIT)).isZero();

        sends.remove(oldest);
        assertThat(sends.leftNanos(LIMIT)).isEqualTo(6);
    }

    @Test
    void considersTheLatest32Destinations() {
        Function<TopicName, CompletableFuture<Boolean>> isPolled =
                topic -> CompletableFuture.completedFuture(topic.equals(POLLED));
        send(POLLED);
        IntStream.range(0, 100).forEach(i -> send(TopicName.of("other/" + i % 31)));
        assertThat(sends.answered(isPolled)).isNotDone();

        send(TopicName.of("another"));

        assertThat(sends.answered(isPolled)).isDone();
    }

    private UnansweredSends.Send send(TopicName destination) {
        return sends.add(destination, NEVER_ANSWERED);
    }
}
