package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MessageSearchTest {

    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void publish() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("respectMsgPriorityEnabled", true)), "t");
        WorkUnit unit = new WorkUnit();
        for (int n = 1; n <= 1_200; n++) {
            unit.publish(Message.to(TopicName.of("t"))
                    .priority(n % 7)
                    .property("n", n)
                    .build());
        }
        broker.vpn.commit(unit).orThrow();
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private MessageMatches search(String selector, long fromMsgId, int limit, Duration timeLimit) {
        return broker.administration
                .messages(EndpointKind.QUEUE, "q")
                .search(new MessageSearch(selector, fromMsgId, limit, timeLimit));
    }

    @Test
    void pagesThroughAllPrioritiesAndIncludesMessagesInFlight() {
        assertThat(TestVpn.next(broker.consume("q")).msgId()).isEqualTo(6);
        String selector = "n = 6 OR n = 501 OR n = 1200";

        MessageMatches first = search(selector, 0, 2, TestVpn.SOON);
        MessageMatches second = search(selector, first.progress().lastMsgId(), 2, TestVpn.SOON);

        assertThat(first.messages()).extracting(MessageView::msgId).containsExactly(6L, 501L);
        assertThat(first.progress()).isEqualTo(new SearchProgress(501, false, false));
        assertThat(second.messages()).extracting(MessageView::msgId).containsExactly(1_200L);
        assertThat(second.progress().atEnd()).isTrue();
    }

    @Test
    void aSearchThatIsOutOfTimeStillMakesProgress() {
        MessageMatches matches = search("n = 1200", 17, 10, Duration.ZERO);

        assertThat(matches.messages()).isEmpty();
        assertThat(matches.progress()).isEqualTo(new SearchProgress(18, false, true));
    }
}
