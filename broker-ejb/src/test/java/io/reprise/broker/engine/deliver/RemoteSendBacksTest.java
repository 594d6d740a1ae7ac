package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemoteSendBacksTest {
    private static final TopicName QUEUE = TopicName.queueTopic("q");

    private final RemoteSendBacks client = new RemoteSendBacks();

    @Test
    void sendsBackOneMessageForEachThatItWasGivenFromThere() {
        client.delivered("q", QUEUE);
        client.delivered("q", QUEUE);
        client.delivered("other", TopicName.queueTopic("other"));

        assertThat(send(QUEUE, 3)).containsExactly(true, true, false);
    }

    @Test
    void aMessageFromATopicGoesBackToThatTopicOrToItsQueue() {
        client.delivered("q", TopicName.of("t"));

        assertThat(send(TopicName.of("t"), 2)).containsExactly(true, false);
        assertThat(send(QUEUE, 2)).containsExactly(true, false);
    }

    @Test
    void aClientThatSendsMoreThanItWasGivenSendsNothingBackUntilItReceives() {
        client.receiving();
        assertThat(send(QUEUE, 1)).containsExactly(false);
        client.delivered("q", QUEUE);
        assertThat(send(QUEUE, 1)).containsExactly(false);
        client.delivered("q", QUEUE);

        client.receiving();

        assertThat(send(QUEUE, 3)).containsExactly(true, true, false);
    }

    private List<Boolean> send(TopicName destination, int messages) {
        return IntStream.range(0, messages)
                .mapToObj(i -> client.sendsBack(destination))
                .toList();
    }
}
