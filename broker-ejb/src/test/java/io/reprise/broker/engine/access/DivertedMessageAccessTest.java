package io.reprise.broker.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code secret/x} is diverted to {@code open/x}. Bob may read only {@code open/>}, and Alice everything. */
class DivertedMessageAccessTest {
    private static final EndpointKind KIND = EndpointKind.TOPIC_ENDPOINT;
    private static final TopicFilter OPEN = TopicFilter.of("open/>");

    private final TestVpn broker = TestVpn.start();
    private final Acl acl = new Acl(broker);

    @BeforeEach
    void restrictBob() {
        acl.createUser("bob", DefaultAction.ALLOW, DefaultAction.DISALLOW);
        acl.addException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "bob", OPEN.text());
        divert("topic", "secret/x");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void divert(String name, String source) {
        broker.administration
                .objects()
                .create(
                        ObjectName.of(ObjectKind.DIVERT, name),
                        DivertAttributes.ALL
                                .defaults()
                                .with(Map.of("enabled", true, "sourceTopic", source, "targetTopic", "open/x")));
    }

    private String subscribeDurably(String owner) {
        broker.createTopicEndpoint(
                "s",
                TestVpn.topicEndpoint().shared().with(Map.of("owner", owner, "permission", "consume")),
                OPEN.text());
        return "s";
    }

    private void publishBoth() {
        broker.publish("secret/x", "secret").orThrow();
        broker.publish("open/y", "open").orThrow();
    }

    private ConsumerSession consume(String user, String name) {
        return acl.as(user).bind(new BindRequest(KIND, name, user)).openSession();
    }

    @ParameterizedTest
    @ValueSource(strings = {"durable", "temporary", "shared"})
    void aSubscriptionDiscardsWhatNoneOfItsUsersMayRead(String kind) {
        TestClient bob = acl.as("bob");
        String name = switch (kind) {
            case "durable" -> subscribeDurably("bob");
            case "temporary" ->
                bob.createTemporary(new TemporaryRequest.Subscription(OPEN, "")).name();
            default ->
                bob.createTemporary(new TemporaryRequest.SharedSubscription("g", OPEN, ""))
                        .name();
        };

        publishBoth();

        assertThat(bob.browse(KIND, name, "").next())
                .extracting(first -> first.message().topic().text())
                .isEqualTo("open/y");
        assertThat(broker.drain(consume("bob", name))).containsExactly("open");
        await().until(() -> broker.administration.endpointStatistics(KIND, name).spooledMsgCount() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", ""})
    void theMessageWaitsIfAnotherUserOrAnAdministratorCreatedTheSubscription(String owner) {
        subscribeDurably(owner);
        publishBoth();
        publishBoth();

        assertThat(broker.drain(consume("bob", "s"))).containsExactly("open", "open");

        Delivery kept = TestVpn.next(consume("alice", "s"));
        assertThat(TestVpn.text(kept)).isEqualTo("secret");
        assertThat(kept.deliveryCount()).isEqualTo(1);
    }

    @Test
    void theMessageGoesToTheMemberWhoMayReadIt() {
        ConsumerSession alice = consume("alice", subscribeDurably("bob"));
        publishBoth();

        assertThat(broker.drain(consume("bob", "s"))).containsExactly("open");
        assertThat(broker.drain(alice)).containsExactly("secret");
    }

    @Test
    void aDivertFromAQueuePublishesItsMessagesToTheSubscribers() {
        broker.createQueue("q");
        divert("queue", TopicName.QUEUE_PREFIX + "q");
        subscribeDurably("bob");

        broker.publish(TopicName.QUEUE_PREFIX + "q", "copy").orThrow();

        assertThat(broker.drain(consume("bob", "s"))).containsExactly("copy");
    }

    @Test
    void losingTheRightToTheFilterEndsTheConsumerAndKeepsTheBacklog() {
        ConsumerSession bob = consume("bob", subscribeDurably("bob"));
        broker.publish("open/y", "open").orThrow();

        // With this default action, the exception forbids its topics.
        acl.change("bob", DefaultAction.ALLOW, DefaultAction.ALLOW);
        assertThat(broker.drain(bob)).isEmpty();

        assertThat(broker.administration.endpointStatistics(KIND, "s").bindCount())
                .isZero();
        acl.change("bob", DefaultAction.ALLOW, DefaultAction.DISALLOW);
        assertThat(broker.drain(consume("bob", "s"))).containsExactly("open");
    }
}
