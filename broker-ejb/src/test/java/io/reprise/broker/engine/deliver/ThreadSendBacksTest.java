package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThreadSendBacksTest {
    private static final TopicName QUEUE = TopicName.queueTopic("q");
    private static final TopicName OTHER = TopicName.queueTopic("other");

    private final ThreadSendBacks thread = new ThreadSendBacks();

    @Test
    void sendsBackOneMessageHoweverManyItHasReceived() {
        receive("q", "q", "q");

        assertThat(send(3)).containsExactly(true, false, false);
    }

    @Test
    void aSendToASecondSourceWithdrawsTheFirst() {
        receive("other", "q");
        assertThat(thread.sendsBack(QUEUE)).isTrue();
        BooleanSupplier isSentBack = thread.untilNextBurst();

        assertThat(thread.sendsBack(OTHER)).isFalse();

        assertThat(isSentBack.getAsBoolean()).isFalse();
    }

    @Test
    void sendsElsewhereDoNotCount() {
        receive("q");
        assertThat(thread.sendsBack(OTHER)).isFalse();
        receive("reply");
        assertThat(thread.sendsBack(QUEUE)).isTrue();
        BooleanSupplier isSentBack = thread.untilNextBurst();

        assertThat(thread.sendsBack(TopicName.of("q"))).isFalse();

        assertThat(isSentBack.getAsBoolean()).isTrue();
    }

    @Test
    void aReceiveAfterASendToASourceBeginsTheSourcesAnew() {
        receive("other", "q");
        send(1);

        receive("q");

        assertThat(thread.isSource(OTHER)).isFalse();
    }

    @ParameterizedTest(name = "to its topic: {0}")
    @ValueSource(booleans = {false, true})
    void aMessageFromATopicGoesBackToThatTopicOrToItsQueue(boolean toTopic) {
        thread.received("q", TopicName.of("t"));

        assertThat(thread.sendsBack(toTopic ? TopicName.of("t") : QUEUE)).isTrue();
    }

    @Test
    void remembersTheLatest32Sources() {
        receive("q", "other", "q");

        IntStream.range(0, 31).forEach(i -> receive("q" + i));

        assertThat(thread.isSource(QUEUE)).isTrue();
        assertThat(thread.isSource(OTHER)).isFalse();
    }

    @Test
    void everyThousandthBurstIsSentBackWhole() {
        IntStream sentBack = IntStream.rangeClosed(1, 2_500).filter(burst -> {
            receive("q");
            return !send(3).contains(false);
        });

        assertThat(sentBack).containsExactly(1_000, 2_000);
    }

    private void receive(String... queues) {
        List.of(queues).forEach(queue -> thread.received(queue, TopicName.queueTopic(queue)));
    }

    private List<Boolean> send(int messages) {
        return IntStream.range(0, messages)
                .mapToObj(i -> thread.sendsBack(QUEUE))
                .toList();
    }
}
