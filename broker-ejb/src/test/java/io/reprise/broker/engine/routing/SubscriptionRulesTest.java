package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Tests refused and concurrent changes of subscriptions, and the bound on temporary topics. */
class SubscriptionRulesTest extends QueueFixture {
    private static final TopicFilter NEWS = TopicFilter.of("news");

    private final RoutingSpi routing = broker.routing();

    @Test
    void anInvalidChangeOfFiltersDoesNotFailTheOthersOfItsCommit() {
        broker.createQueue("deleted");
        broker.createQueue("other");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<?> deletion =
                broker.inBackground(Executors.callable(() -> broker.administration.deleteEndpoint(QUEUE, "deleted")));
        broker.awaitQueuedOperations(1);

        // The second and third change gather during the commit of the first.
        List<Future<?>> calls = List.of(
                deletion,
                startWaiting(() -> setFilters("q")),
                startWaiting(() -> assertFails(ErrorCode.NOT_FOUND, () -> setFilters("deleted"))),
                startWaiting(() -> setFilters("other")));
        gate.open();

        calls.forEach(call -> assertThat(call).succeedsWithin(TestVpn.SOON));
        broker.publish("news", "m").orThrow();
        assertThat(drain("other")).containsExactly("m");
    }

    @Test
    void aNewTopicWithARefusedSelectorKeepsTheOldSubscription() {
        subscribe(NEWS, "");
        broker.publish("news", "kept").orThrow();

        assertFails(ErrorCode.INVALID_SELECTOR, () -> subscribe(TopicFilter.of("sport"), "a ="));

        assertSubscriptionIsSharedWithOneMessage();
    }

    @Test
    void twoSubscribersCanClaimAnAdoptedSubscriptionAtOnce() {
        broker.transfers().adoptSubscription("audit", NEWS, "");
        broker.publish("news", "kept").orThrow();

        Faults.race(broker, () -> subscribe(NEWS, ""), () -> subscribe(NEWS, ""));

        assertSubscriptionIsSharedWithOneMessage();
    }

    @Test
    void aVpnHasAtMostAHundredThousandTemporaryTopics() {
        TemporaryEndpoint first = createTopic();
        for (int i = 1; i < 100_000; i++) {
            createTopic();
        }

        assertFails(ErrorCode.SUBSCRIPTION_LIMIT, this::createTopic, "temporary topics");

        first.close();
        assertThat(broker.publish(createTopic().name(), "m")).isInstanceOf(CommitOutcome.Stored.class);
    }

    private TemporaryEndpoint createTopic() {
        return routing.createTemporary(ADMIN, new TemporaryRequest.Topic());
    }

    private void setFilters(String queue) {
        routing.setSubscriptions(ADMIN, queue, Set.of(NEWS));
    }

    private void subscribe(TopicFilter topic, String selector) {
        routing.subscribe(
                ADMIN, new DurableSubscription("audit", topic, selector, DurableSubscription.Sharing.SHARED, true));
    }

    private void assertSubscriptionIsSharedWithOneMessage() {
        EndpointView view = broker.administration
                .endpoint(EndpointKind.TOPIC_ENDPOINT, "audit")
                .orElseThrow();
        assertThat(view.subscriptions()).containsExactly(NEWS);
        assertThat(view.settings().accessType()).isEqualTo(AccessType.NON_EXCLUSIVE);
        assertThat(broker.administration.messages(view.kind(), view.name()).count())
                .isOne();
    }

    private static Future<?> startWaiting(Runnable change) {
        return Faults.startUntilBlockedIn(SubscriptionChanges.class, change);
    }
}
