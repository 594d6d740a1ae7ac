package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SubscriberTextTest {
    private static final TopicFilter NEWS = TopicFilter.of("news");
    private static final SubscriberText TEXT = new SubscriberText("jms.topic.news", "\ta = 1\r\n", true);

    private InMemoryBroker broker = InMemoryBroker.start();

    @BeforeEach
    void subscribe() {
        broker.broker().routing().transfers("default").adoptSubscription("audit", NEWS, "a = 1");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void survivesARestart() {

        note("a = 1", TEXT);
        broker = broker.restarted();

        assertThat(kept()).isEqualTo(TEXT);
    }

    @Test
    void belongsToOneTopicAndSelector() {
        note("a = 2", TEXT);
        assertThat(kept()).isNull();

        note("a = 1", TEXT);
        broker.administration().removeSubscription(EndpointKind.TOPIC_ENDPOINT, "audit", NEWS);

        assertThat(kept()).isNull();
    }

    @Test
    void aTextThatIsTooLongMakesTheEarlierOneUnknown() {
        note("a = 1", TEXT);

        note("a = 1", SubscriberText.ofClient("a = 1" + " ".repeat(8_000), ""));

        assertThat(kept()).isNull();
    }

    private void note(String selector, SubscriberText text) {
        broker.broker().routing().transfers("default").noteSubscriber("audit", NEWS, selector, text);
    }

    private @Nullable SubscriberText kept() {
        return broker.broker().routing().transfers("default").backlogs().stream()
                .filter(backlog -> !backlog.key().isQueue())
                .findFirst()
                .orElseThrow()
                .subscriber();
    }
}
