package io.reprise.broker.ra.jms.options;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.ra.fake.ObservedReplays;
import io.reprise.broker.ra.jms.ClientFixture;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests consumers that request a replay through options in the destination name. */
@Tag("no-linked-rerun")
public class DestinationOptionsTest extends ClientFixture {
    private static final ReplicationGroupMsgId ID = new ReplicationGroupMsgId(7, 42);
    private Session session;

    @BeforeEach
    void open() throws JMSException {
        vpn.createReplayLog();
        session = session(Session.AUTO_ACKNOWLEDGE);
    }

    private ObservedReplays replays() {
        return requireNonNull(vpn.queue("orders")).replays();
    }

    @Test
    void replayIsRequestedBeforeAnyMessageIsReceived() throws JMSException {
        put("a");

        MessageConsumer consumer =
                session.createConsumer(session.createQueue("orders?replayFrom=beginning&replayId=audit"));

        assertThat(replays().requests()).containsExactly("audit with 0 sessions");
        assertThat(replays().acceptedRequest("audit")).isEqualTo(ReplayRequest.from(new ReplayStart.Beginning()));
        assertThat(receive(consumer)).isEqualTo("a");
    }

    @Test
    void optionsMayBeInAnyOrderAndPercentEncoded() throws JMSException {
        replays().acceptAnyStart();
        session.createConsumer(session.createQueue("orders?replayId=a%26b%3Dc&replayFrom=2026-11-30T10%3A00:00+01:00"));

        assertThat(replays().acceptedRequest("a&b=c"))
                .isEqualTo(ReplayRequest.from(new ReplayStart.FromTime(Instant.parse("2026-11-30T09:00:00Z"))));
    }

    @Test
    void replayFromAcceptsAMessageId() throws JMSException {
        replays().acceptAnyStart();
        session.createConsumer(session.createQueue("orders?replayFrom=" + ID + "&replayId=x"));

        assertThat(replays().acceptedRequest("x")).isEqualTo(ReplayRequest.from(new ReplayStart.AfterMessage(ID)));
    }

    @Test
    void relativeStartIsResolvedWhenTheConsumerIsCreated() throws JMSException {
        replays().acceptAnyStart();
        Instant before = Instant.now().minus(Duration.ofMinutes(20));

        session.createConsumer(session.createQueue("orders?replayFrom=-PT20M&replayId=x"));

        assertThat(Objects.requireNonNull(replays().acceptedRequest("x")).from())
                .isInstanceOfSatisfying(
                        ReplayStart.FromTime.class,
                        from -> assertThat(from.time())
                                .isBetween(before, Instant.now().minus(Duration.ofMinutes(20))));
    }

    @Test
    void aConsumerCanDiscardTheWaitingMessages() throws JMSException {
        String address = "orders?replayFrom=beginning&replayId=x&replayKeepBacklog=";

        assertThatThrownBy(() -> session.createConsumer(session.createQueue(address + "no")))
                .hasMessageContaining("true or false");
        session.createConsumer(session.createQueue(address + "false"));

        assertThat(replays().acceptedRequest("x"))
                .isEqualTo(ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD));
    }

    @Test
    void aTrimmedStartIsRefusedUnlessTheConsumerAcceptsTheGap() throws JMSException {
        put("a");
        vpn.trimWholeReplayLog();
        String address = "orders?replayFrom=2020-01-01T00:00:00Z&replayId=x";

        assertThatThrownBy(() -> session.createConsumer(session.createQueue(address)))
                .hasMessageContainingAll("reaches back only to", "replayAcceptGap=true")
                .hasMessageNotContainingAny("--accept-gap", " acceptGap");
        assertThatThrownBy(() -> session.createConsumer(session.createQueue(address + "&replayAcceptGap=yes")))
                .hasMessageContaining("true or false");
        session.createConsumer(session.createQueue(address + "&replayAcceptGap=true"));

        assertThat(replays().acceptedCount()).isEqualTo(1);
    }

    @Test
    void repeatedReplayIdStartsNoSecondReplay() throws JMSException {
        Queue queue = session.createQueue("orders?replayFrom=beginning&replayId=audit");

        session.createConsumer(queue).close();
        session.createConsumer(queue);

        assertThat(replays().requests()).hasSize(2);
        assertThat(replays().acceptedCount()).isEqualTo(1);
    }

    @Test
    void durableSubscriptionCanRequestAReplay() throws JMSException {
        connection.close();
        connection = factory.createConnection();
        connection.setClientID("me");
        session = session(Session.AUTO_ACKNOWLEDGE);

        session.createDurableConsumer(session.createTopic("quakes/>?replayFrom=beginning&replayId=late"), "sub");

        assertThat(Objects.requireNonNull(vpn.topicEndpoint("me.sub")).view().subscriptions())
                .extracting(Object::toString)
                .containsExactly("quakes/>");
        assertThat(vpn.topicEndpoint("me.sub").replays().acceptedRequest("late"))
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "orders?replayFrom=beginning                             | replayId is missing; allowed: replayFrom with replayId",
                "orders?replayId=x                                       | replayFrom is missing",
                "orders?                                                 | unknown option ''",
                "orders?replayFrom                                       | replayId is missing",
                "orders?replayfrom=beginning&replayId=x                  | unknown option 'replayfrom'",
                "orders?replayFrom=beginning&replayId=x&prefetch=5       | unknown option 'prefetch'",
                "orders?replayFrom=beginning&replayId=x&                 | unknown option ''",
                "orders?replayFrom=beginning&replayId=x&replayId=y       | replayId is given twice",
                "orders?replayFrom=yesterday&replayId=x                  | replayFrom: 'yesterday'; allowed: beginning, whole Unix",
                "orders?replayFrom=%zz&replayId=x                        | '%zz'; allowed: percent-encoded",
                "orders?replayFrom=beginning&replayId=                   | replayId: ''; allowed: 1–200 characters"
            })
    void invalidOptionIsRejectedByNameAndLeavesNoFlow(String address, String reason) {
        assertRefused("invalid-parameter", reason, () -> session.createConsumer(session.createQueue(address)));
    }

    @Test
    void rejectedReplayLeavesNoFlow() {
        replays().refuse(ErrorCode.REPLAY_DISABLED);

        assertRefused(
                "replay-disabled",
                "replayFrom=beginning, replayId=x: refused by a test",
                () -> session.createConsumer(session.createQueue("orders?replayFrom=beginning&replayId=x")));
    }

    @Test
    void browserRejectsReplayOptions() {
        assertRefused(
                "replay-browser",
                "browsing orders",
                () -> session.createBrowser(session.createQueue("orders?replayFrom=beginning&replayId=x")));
    }

    @Test
    void nonDurableConsumerRejectsReplayOptions() throws JMSException {
        Topic topic = session.createTopic("t?replayFrom=beginning&replayId=x");

        assertRefused("replay-temporary-endpoint", "no durable subscription", () -> session.createConsumer(topic));
        assertRefused(
                "replay-temporary-endpoint",
                "no durable subscription",
                () -> session.createSharedConsumer(topic, "shared"));
    }

    @Test
    void sharedSubscriptionRejectsReplayOptionsAndIsNotCreated() throws JMSException {
        Topic topic = session.createTopic("t?replayFrom=beginning&replayId=x");

        assertRefused(
                "replay-not-exclusive",
                "a shared subscription",
                () -> session.createSharedDurableConsumer(topic, "shared"));
        assertThat(vpn.topicEndpoint("shared")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "topic"})
    void producerRejectsDestinationOptions(String kind) throws JMSException {
        String options = "?replayFrom=beginning&replayId=x";
        Destination destination =
                kind.equals("queue") ? session.createQueue("orders" + options) : session.createTopic("t" + options);
        var anonymous = session.createProducer(null);
        var message = session.createTextMessage("a");

        assertRefused("invalid-parameter", "sending to", () -> session.createProducer(destination));
        assertRefused("invalid-parameter", "sending to", () -> anonymous.send(destination, message));
        assertThat(vpn.published()).isEmpty();
    }

    @Test
    void replyToWithOptionsIsRejected() throws JMSException {
        var producer = session.createProducer(orders);
        var message = session.createTextMessage("a");
        message.setJMSReplyTo(session.createQueue("orders?replayFrom=beginning&replayId=x"));

        assertRefused("invalid-parameter", "sending to", () -> producer.send(message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "search?q=x",
                "what?",
                "a?b?c=replayFrom",
                "files/get?mirror=eu",
                "files/get?mirror=true",
                "files/get?mirror=false",
                "car?Mirror",
                "get?file=7&mirror=true"
            })
    void otherTextAfterAQuestionMarkIsPartOfTheTopic(String topic) throws JMSException {
        session.createProducer(session.createTopic(topic)).send(session.createTextMessage("a"));

        assertThat(vpn.published().get(0).topic().text()).isEqualTo(topic);
    }

    private void assertRefused(String code, String reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(JMSException.class)
                .hasMessageContaining(reason)
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo(code);
        assertThat(requireNonNull(vpn.queue("orders")).openFlows()).isZero();
        assertThat(replays().acceptedCount()).isZero();
    }

    @Test
    void aReplayedMessageSaysSoOnlyWhenAskedAndItsForwardedCopyDoesNot() throws JMSException {
        put("a");
        session.createConsumer(session.createQueue("orders?replayFrom=beginning&replayId=1"))
                .close();
        MessageConsumer consumer =
                session.createConsumer(session.createQueue("orders?replayFrom=beginning&replayId=2"));

        var replayed = consumer.receive(SOON_MILLIS);

        assertThat(replayed.getIntProperty("JMS_Reprise_Replay")).isEqualTo(2);
        assertThat(replayed.getLongProperty("JMS_Reprise_FirstPublishTime")).isPositive();
        for (var names = replayed.getPropertyNames(); names.hasMoreElements(); ) {
            assertThat(names.nextElement()).isNotIn("JMS_Reprise_Replay", "JMS_Reprise_FirstPublishTime");
        }
        session.createProducer(session.createQueue("orders")).send(replayed);
        assertThat(consumer.receive(SOON_MILLIS).propertyExists("JMS_Reprise_Replay"))
                .isFalse();
    }
}
