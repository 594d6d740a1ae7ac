package io.reprise.broker.ra.jms.options;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.jms.ClientFixture;
import io.reprise.broker.ra.jms.ConsumerFlows;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests consumers that become live subscribers (topic subscribers without a queue) through options in the topic name. */
final class LiveConsumerTest extends ClientFixture {
    private Session session;

    @BeforeEach
    void open() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
    }

    private MessageConsumer consumer(Session consumerSession, String options) throws JMSException {
        return consumerSession.createConsumer(consumerSession.createTopic("s?" + options));
    }

    @ParameterizedTest
    @CsvSource({
        "topicDelivery=direct, Snapshot[]",
        "snapshot=true, Snapshot[]",
        "snapshot=false, Nothing[]",
        "topicDelivery=direct&snapshot=false, Nothing[]",
        "history=0, Snapshot[]",
        "history=3, History[newest=3]",
        "epoch=7&seq=0, 'AfterPosition[position=SubjectPosition[epoch=7, seq=0]]'",
        "conflate=20, Snapshot[]",
        "conflate=20ms, Snapshot[]"
    })
    void optionsSelectTheStartAndConflationOfTheSubscription(String options, String start) throws JMSException {
        consumer(session, options);

        assertThat(vpn.live().requests()).singleElement().satisfies(request -> {
            assertThat(request.start()).hasToString(start);
            assertThat(request.filters()).containsExactly(TopicFilter.ofDirectSubscriber("s"));
            assertThat(request.conflation())
                    .isEqualTo(options.startsWith("conflate") ? Duration.ofMillis(20) : Duration.ZERO);
        });
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void topicThatLooksLikeAMirrorIsReported() throws JMSException {
        try (LogLines log = new LogLines(ConsumerFlows.class)) {
            consumer(session, "mirror=eu");
            assertThat(log.count()).isZero();

            consumer(session, "mirror=true");

            assertThat(log.count()).isOne();
        }
    }

    @Test
    void mirrorRefusesASelector() {
        assertThatThrownBy(() ->
                        session.createConsumer(session.createTopic("s?topicDelivery=direct&mirror=true"), "size > 1"))
                .hasMessageContaining("selector of a mirror");
    }

    @ParameterizedTest
    @ValueSource(strings = {"topicDelivery=guaranteed", "topicDelivery=guaranteed&mirror=false"})
    void guaranteedTopicDeliveryUsesATemporaryEndpoint(String option) throws JMSException {
        consumer(session, option);

        assertThat(vpn.live().requests()).isEmpty();
        assertThat(vpn.temporaries()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "history=-1 | history='-1'; allowed: 0–2147483647",
                "history=many | history='many'",
                "conflate=-5 | conflate='-5'",
                "snapshot=yes | snapshot='yes'; allowed: true, false",
                "topicDelivery=live | topicDelivery='live'; allowed: guaranteed, direct",
                "topicDelivery=guaranteed&history=2 | topicDelivery=guaranteed with options",
                "topicDelivery=direct&mirror=TRUE | mirror='TRUE'; allowed: true, false",
                "conflate=5&mirror=yes | mirror='yes'; allowed: true, false",
                "mirror=true&history=2 | mirror with",
                "mirror=true&epoch=1&seq=1 | mirror with",
                "mirror=true&topicDelivery=guaranteed | topicDelivery=guaranteed with options",
                "epoch=1 | seq is missing",
                "seq=1 | epoch is missing",
                "epoch=1&seq=1&history=2 | history with epoch",
                "snapshot=false&history=2 | snapshot=false with history",
                "topicDelivery=direct&qos=2 | unknown option 'qos'"
            })
    void invalidOrConflictingOptionsAreRejected(String options, String text) {
        assertThatThrownBy(() -> consumer(session, options))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining(text);
        assertThat(vpn.live().requests()).isEmpty();
    }

    @Test
    void liveOptionsAreRejectedForQueuesAndSharedOrDurableSubscriptions() {
        assertThatThrownBy(() -> session.createConsumer(session.createQueue("orders?topicDelivery=direct")))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("a queue");
        assertThatThrownBy(() -> session.createSharedConsumer(session.createTopic("s?history=1"), "x"))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("shared");
        assertThatThrownBy(() -> session.createSharedDurableConsumer(session.createTopic("s?history=1"), "x"))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("durable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "what?",
                "s?x=1",
                "s?historybook=1",
                "files/get?mirror=eu",
                "files/get?mirror=true",
                "files/get?mirror=false",
                "car?Mirror",
                "get?file=7&mirror=true"
            })
    void aTopicMayHaveAQuestionMark(String topic) throws JMSException {
        session.createConsumer(session.createTopic(topic));

        assertThat(requireNonNull(vpn.topicEndpoint(vpn.temporaries().get(0)))
                        .view()
                        .subscriptions())
                .containsExactly(TopicFilter.of(topic));
    }

    @Test
    void typePositionAndDiscardCountAreReadableAsProperties() throws JMSException {
        MessageConsumer consumer = consumer(session, "topicDelivery=direct");
        vpn.live().stream().received(LiveMessageType.SNAPSHOT, "a", 5, 0);
        vpn.live().stream().received(LiveMessageType.UPDATE, "b", 6, 3);

        Message snapshot = consumer.receive(TIMEOUT_MILLIS);
        assertThat(text(snapshot)).isEqualTo("a");
        assertThat(snapshot.getStringProperty("JMS_Reprise_MessageType")).isEqualTo("SNAPSHOT");
        assertThat(snapshot.getStringProperty("JMS_Reprise_QoS")).isEqualTo("GUARANTEED");
        assertThat(snapshot.getLongProperty("JMS_Reprise_Epoch")).isEqualTo(1);
        assertThat(snapshot.getLongProperty("JMS_Reprise_Seq")).isEqualTo(5);
        assertThat(snapshot.getLongProperty("JMS_Reprise_HeadEpoch")).isEqualTo(1);
        assertThat(snapshot.getLongProperty("JMS_Reprise_HeadSeq")).isEqualTo(6);
        assertThat(snapshot.propertyExists("JMS_Reprise_Discarded")).isFalse();
        assertThat(snapshot.propertyExists("JMS_Reprise_ReplicationGroupMsgId")).isFalse();
        assertThat(Collections.list(snapshot.getPropertyNames()).toString()).contains("JMS_Reprise_MessageType");

        Message update = consumer.receive(TIMEOUT_MILLIS);
        assertThat(update.getStringProperty("JMS_Reprise_MessageType")).isEqualTo("UPDATE");
        assertThat(update.getLongProperty("JMS_Reprise_Discarded")).isEqualTo(3);
    }

    @Test
    void guaranteedMessageIsDeliveredAsDirect() throws JMSException {
        MessageConsumer consumer = consumer(session, "topicDelivery=direct");
        vpn.live().stream().update("a", 1);

        Message message = consumer.receive(TIMEOUT_MILLIS);

        assertThat(message.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
        assertThat(message.getStringProperty("JMS_Reprise_DeliveryMode")).isEqualTo("DIRECT");
        assertThat(message.getJMSRedelivered()).isFalse();
    }

    @Test
    void liveConsumerSendsNoAcknowledgementInAnyMode() throws JMSException {
        for (int mode : new int[] {Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE}) {
            Session consumerSession = session(mode);
            MessageConsumer consumer = consumer(consumerSession, "topicDelivery=direct");
            vpn.live().stream().update("a", 1);
            Message message = consumer.receive(TIMEOUT_MILLIS);

            message.acknowledge();
            if (mode == Session.CLIENT_ACKNOWLEDGE) {
                consumerSession.recover();
            }

            assertThat(consumer.receiveNoWait()).isNull();
        }
        assertThat(vpn.calls()).isEmpty();
    }

    @Test
    void rollbackNeitherRedeliversNorLosesLiveMessages() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(transacted, "topicDelivery=direct");
        vpn.live().stream().update("a", 1);
        vpn.live().stream().update("b", 2);
        assertThat(receive(consumer)).isEqualTo("a");

        transacted.rollback();

        assertThat(receive(consumer)).isEqualTo("b");
        transacted.commit();
        assertThat(vpn.calls()).isEmpty();
    }

    @Test
    void listenerReceivesMessagesInOrderDespiteRollbacks() throws Exception {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(transacted, "topicDelivery=direct");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        consumer.setMessageListener(message -> {
            try {
                received.add(text(message));
                transacted.rollback();
            } catch (JMSException e) {
                received.add(e.toString());
            }
        });

        for (int seq = 1; seq <= 20; seq++) {
            vpn.live().stream().update("m" + seq, seq);
        }

        for (int seq = 1; seq <= 20; seq++) {
            assertThat(received.poll(SOON_SECONDS, TimeUnit.SECONDS)).isEqualTo("m" + seq);
        }
    }

    @Test
    void selectorFiltersLiveMessages() throws JMSException {
        MessageConsumer consumer =
                session.createConsumer(session.createTopic("s?topicDelivery=direct"), "JMSType = 'b'");
        vpn.live().stream().update("a", 1);
        vpn.live().stream().update("b", 2);

        assertThat(receive(consumer)).isEqualTo("b");
    }

    @Test
    void closingEndsTheSubscription() throws JMSException {
        MessageConsumer consumer = consumer(session, "topicDelivery=direct");

        consumer.close();

        assertThat(vpn.live().stream().isClosed()).isTrue();
    }

    @Test
    void receiveThrowsTheReasonWhenTheStreamCannotResume() throws JMSException {
        MessageConsumer consumer = consumer(session, "topicDelivery=direct");
        vpn.live().refuseSubscriptions();
        vpn.live().stream().end("VPN steps down");

        assertThatThrownBy(() -> consumer.receive(TIMEOUT_MILLIS))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("VPN steps down");
    }

    @Test
    void epochAndSeqOptionsResumeAfterThatPosition() throws JMSException {
        consumer(session, "epoch=3&seq=9");

        assertThat(vpn.live().requests().get(0).start())
                .isEqualTo(new LiveStart.AfterPosition(new SubjectPosition(3, 9)));
    }
}
