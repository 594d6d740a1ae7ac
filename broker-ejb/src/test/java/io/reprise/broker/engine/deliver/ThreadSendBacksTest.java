package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.deliver.SendKind.BURST;
import static io.reprise.broker.engine.deliver.SendKind.ORDINARY;
import static io.reprise.broker.engine.deliver.SendKind.SENT_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadSendBacksTest {
    private static final TopicName QUEUE = TopicName.queueTopic("q");
    private static final TopicName OTHER = TopicName.queueTopic("other");
    private static final TopicName AUDIT = TopicName.of("audit");

    private final ThreadSendBacks thread = new ThreadSendBacks();

    @Test
    void sendsBackOneMessageHoweverManyItHasReceived() {
        receive("q", "q", "q");
        assertThat(send(QUEUE)).containsExactly(SENT_BACK);

        receive("q", "q", "q");
        assertThat(send(QUEUE, QUEUE, QUEUE)).containsExactly(BURST, BURST, BURST);
    }

    @Test
    void aThreadThatBeganByReceivingSendsBackOneToEachSourceWhateverFollows() {
        receive("other", "q");

        assertThat(send(QUEUE, OTHER, AUDIT, AUDIT)).containsExactly(SENT_BACK, SENT_BACK, ORDINARY, ORDINARY);
    }

    @Test
    void aThreadThatBeganBySendingSendsBackOnlyWithAtMostOneSendElsewhere() {
        assertThat(send(QUEUE, OTHER)).containsOnly(ORDINARY);

        receive("q", "other");
        assertThat(send(QUEUE, OTHER)).containsExactly(BURST, BURST);
        receive("q");
        assertThat(send(QUEUE, AUDIT, AUDIT)).containsExactly(BURST, ORDINARY, ORDINARY);
        receive("q");
        assertThat(send(QUEUE, AUDIT)).containsExactly(SENT_BACK, ORDINARY);
        receive("q");
        assertThat(send(QUEUE, OTHER)).containsExactly(SENT_BACK, SENT_BACK);
    }

    @ParameterizedTest(name = "a null from {0}")
    @CsvSource({"q, SENT_BACK", "other, BURST"})
    void aNullFromASourceEndsTheRound(String queue, SendKind next) {
        receive("q");
        send(QUEUE);

        thread.gotNull(queue);

        assertThat(send(QUEUE)).containsExactly(next);
    }

    @Test
    void aMessageFromATopicGoesBackToThatTopicOrToItsQueue() {
        thread.received("q", TopicName.of("t"));

        assertThat(send(TopicName.of("t"), QUEUE, TopicName.of("q"))).containsExactly(SENT_BACK, SENT_BACK, ORDINARY);
    }

    @Test
    void remembersTheLatest32Destinations() {
        receive("q", "other", "q");

        IntStream.range(0, 31).forEach(i -> receive("q" + i));

        assertThat(thread.isSource("q")).isTrue();
        assertThat(thread.isSource("other")).isFalse();
    }

    @Test
    void burstsAreSentBackFromTheThousandthUntilANullFollowsOne() {
        IntStream sentBack = IntStream.rangeClosed(1, 2_002).filter(burst -> {
            receive("q");
            boolean isSentBack = !send(QUEUE, QUEUE).contains(BURST);
            if (burst == 1_002) {
                thread.gotNull("q");
            }
            return isSentBack;
        });

        assertThat(sentBack).containsExactly(1_000, 1_001, 1_002, 2_002);
    }

    /** A thread whose receives wait for long never gets null. */
    @Test
    void atMostTenBurstsInARowAreSentBack() {
        IntStream sentBack = IntStream.rangeClosed(1, 1_500).filter(burst -> {
            receive("q");
            return !send(QUEUE, QUEUE).contains(BURST);
        });

        assertThat(sentBack).hasSize(10).startsWith(1_000);
    }

    private void receive(String... queues) {
        List.of(queues).forEach(queue -> thread.received(queue, TopicName.queueTopic(queue)));
    }

    /** Returns their kinds after the last of them. */
    private List<SendKind> send(TopicName... destinations) {
        List<Supplier<SendKind>> kinds =
                Stream.of(destinations).map(thread::sent).toList();
        return kinds.stream().map(Supplier::get).toList();
    }
}
