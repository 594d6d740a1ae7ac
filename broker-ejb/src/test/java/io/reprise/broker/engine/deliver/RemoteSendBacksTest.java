package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemoteSendBacksTest {
    private static final TopicName QUEUE = TopicName.queueTopic("q");
    private static final long QUEUE_ID = 1;

    private final RemoteSendBacks client = new RemoteSendBacks();

    @Test
    void sendsBackOneMessageForEachThatItWasGivenFromThere() {
        client.delivered(QUEUE_ID);
        client.delivered(QUEUE_ID);
        client.delivered(QUEUE_ID + 1);

        assertThat(send(QUEUE, 3)).containsExactly(true, true, false);
    }

    @Test
    void aMessageGoesBackUnderAnyTopic() {
        client.delivered(QUEUE_ID);
        client.delivered(QUEUE_ID);

        assertThat(send(TopicName.of("retry"), 1)).containsExactly(true);
        assertThat(send(QUEUE, 2)).containsExactly(true, false);
    }

    @Test
    void aBurstGoesOnUnderOtherTopics() {
        assertThat(send(TopicName.of("orders/1"), 1)).containsExactly(false);
        client.delivered(QUEUE_ID);

        assertThat(send(TopicName.of("orders/2"), 1)).containsExactly(false);
    }

    @Test
    void aClientThatSendsMoreThanItWasGivenSendsNothingBackUntilItReceives() {
        client.receiving();
        assertThat(send(QUEUE, 1)).containsExactly(false);
        client.delivered(QUEUE_ID);
        assertThat(send(QUEUE, 1)).containsExactly(false);
        client.delivered(QUEUE_ID);

        client.receiving();

        assertThat(send(QUEUE, 3)).containsExactly(true, true, false);
    }

    private List<Boolean> send(TopicName destination, int messages) {
        return IntStream.range(0, messages)
                .mapToObj(i -> client.sendsBack(destination, new long[] {QUEUE_ID}))
                .toList();
    }
}
