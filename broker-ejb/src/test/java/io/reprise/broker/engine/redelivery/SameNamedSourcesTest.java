package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The queue {@code q} has lost one message, and the topic endpoint {@code q} two. */
class SameNamedSourcesTest extends QueueFixture {
    private static final Duration ENOUGH = Duration.ofMinutes(5);
    private static final DeadLetterFilter BOTH = new DeadLetterFilter("q", "");

    @BeforeEach
    void deadLetterOnBoth() {
        broker.administration.createEndpoint(
                TOPIC_ENDPOINT, "q", EndpointSettings.defaults(TOPIC_ENDPOINT), List.of(TopicFilter.of("u")));
        loseOnTopicEndpoint();
        publish("of the queue");
        messages("q").deadLetter("");
        loseOnTopicEndpoint();
    }

    private void loseOnTopicEndpoint() {
        broker.publish("u", "of the topic endpoint").orThrow();
        broker.administration.messages(TOPIC_ENDPOINT, "q").deadLetter("");
    }

    private static DeadLetterFilter from(EndpointKind kind) {
        return new DeadLetterFilter("q", "", Optional.of(kind));
    }

    private List<EndpointKind> kinds(DeadLetterFilter filter) {
        return messages(DMQ).find(filter, new MessageSearch("", 0, 10, ENOUGH), false).messages().stream()
                .map(MessageView::deathEndpointKind)
                .map(Optional::orElseThrow)
                .toList();
    }

    @Test
    void listsAndGroupsThemApartOrTogether() {
        assertThat(kinds(BOTH)).containsExactly(TOPIC_ENDPOINT, QUEUE, TOPIC_ENDPOINT);
        assertThat(kinds(from(QUEUE))).containsExactly(QUEUE);
        assertThat(messages(DMQ).countMatching(BOTH)).isEqualTo(3);
        assertThat(messages(DMQ).countDeadLetters(BOTH, ENOUGH).groups())
                .extracting(DeadLetterGroup::messages)
                .containsExactly(2L, 1L);
    }

    @Test
    void theirCopiesOfOneMessageAreNoTwins() {
        broker.administration.createEndpoint(
                QUEUE, "both", EndpointSettings.defaults(QUEUE), List.of(TopicFilter.of("v")));
        broker.administration.createEndpoint(
                TOPIC_ENDPOINT, "both", EndpointSettings.defaults(TOPIC_ENDPOINT), List.of(TopicFilter.of("v")));
        broker.publish("v", "for both").orThrow();
        messages("both").deadLetter("");
        broker.administration.messages(TOPIC_ENDPOINT, "both").deadLetter("");
        DeadLetterFilter ofBoth = new DeadLetterFilter("both", "");
        messages(DMQ).countDeadLetters(ofBoth, ENOUGH);

        List<Long> msgIds = messages(DMQ).find(ofBoth, new MessageSearch("", 0, 10, ENOUGH), false).messages().stream()
                .map(MessageView::msgId)
                .toList();

        assertThat(msgIds).hasSize(2);
        assertThat(messages(DMQ).twinsOf(msgIds)).isEmpty();
    }

    @Test
    void retriesOnlyThoseOfOneKind() {
        messages(DMQ).retrySelected(new MessageSelection("", from(TOPIC_ENDPOINT), Long.MAX_VALUE));

        assertThat(kinds(BOTH)).containsExactly(QUEUE);
    }

    @Test
    void sparesThoseOfADeletedTopicEndpoint() {
        broker.administration.deleteEndpoint(TOPIC_ENDPOINT, "q", -1);

        messages(DMQ)
                .actOnSelected(
                        new MessageSelection("", from(QUEUE), Long.MAX_VALUE),
                        new MessageAction.Delete(),
                        Duration.ZERO);

        assertThat(kinds(BOTH)).containsExactly(TOPIC_ENDPOINT, TOPIC_ENDPOINT);
    }

    @Test
    void asksTheSourceIfItsKindWasNotStored() {
        long id = broker.core().endpoint(TOPIC_ENDPOINT, "q").id();
        Alias ofRelease1 = new Alias(1, true, id, "q", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 1));

        assertThat(ReturnPath.kindOfSource(ofRelease1, broker.core().directory()))
                .isEqualTo(TOPIC_ENDPOINT);
    }
}
