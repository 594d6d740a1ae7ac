package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryResponseMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests messages that cannot be delivered, consumers that the broker ends, and sends that a broken connection can lose. */
final class CoreInterruptionTest extends CoreFixture {
    private static final int LARGE_BYTES = 8 * LargeBody.CHUNK_BYTES;

    private final VpnSpi vpn = broker.broker().vpn("default");

    @Test
    void aTextThatIsTooLargeIsSkippedByConsumersAndBrowsers() {
        Message headers = Message.to(TopicName.queueTopic("orders")).text("").build();
        vpn.commit(WorkUnit.publishing(LargeMessages.upload(vpn, headers, 35_000_000)))
                .orThrow();
        put("a", "b");
        JMSContext context = context("&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE);

        assertThat(Collections.list(browse(context))).hasSize(2);
        assertThat(context.createConsumer(orders).receiveBodyNoWait(String.class))
                .isEqualTo("a");
        assertThat(text(context().createConsumer(orders))).isEqualTo("b");

        awaitDepth("orders", 1);
        until(() -> broker.ownerAlarms().activeCount(AlarmCode.MESSAGE_SKIPPED, "default") == 1);
        broker.administration().purge(EndpointKind.QUEUE, "orders");
        until(() -> broker.ownerAlarms().activeCount(AlarmCode.MESSAGE_SKIPPED, "default") == 0);
    }

    @Test
    void aBrowseGoesOnWhenTheLargeMessageThatItReadsIsConsumed() throws JMSException {
        LargeMessages.publish(vpn, "orders", LARGE_BYTES);
        put("next");
        Enumeration<?> all = browse(context("&callTimeout=10000", JMSContext.AUTO_ACKNOWLEDGE));
        BytesMessage large = (BytesMessage) all.nextElement();

        try (JMSContext other = local()) {
            assertThat(other.createConsumer(other.createQueue("orders")).receive(WAIT_MILLIS))
                    .isNotNull();
        }
        until(() -> broker.store("default").uploadedBytes() == 0);

        LargeMessages.Check body = new LargeMessages.Check();
        large.setObjectProperty("JMS_AMQ_SaveStream", body);
        assertThat(body.length()).isEqualTo(LARGE_BYTES);
        assertThat(((TextMessage) all.nextElement()).getText()).isEqualTo("next");
        assertThat(all.hasMoreElements()).isFalse();
    }

    @Test
    void aHalfSentMessageStaysOnItsQueueWhenTheBrokerEndsItsConsumer() {
        LargeMessages.publish(vpn, "orders", LARGE_BYTES);
        JMSContext context = context("&blockOnAcknowledge=true", JMSContext.AUTO_ACKNOWLEDGE);
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        context.setExceptionListener(failure::complete);
        assertThat(context.createConsumer(orders).receive(WAIT_MILLIS)).isNotNull();

        broker.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        "orders",
                        EndpointSettings.standard(EndpointKind.QUEUE).with(Map.of("permission", "no-access")),
                        -1);

        assertThat(failure).succeedsWithin(Duration.ofMillis(WAIT_MILLIS));
        broker.flush("default");
        assertThat(statistics("orders").spooledMsgCount()).isOne();
    }

    private Enumeration<?> browse(JMSContext context) {
        try {
            return context.createBrowser(orders).getEnumeration();
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aClientLearnsWhyItsConsumerEndedAndKeepsAConnectionThatItStillUses() {
        Queue gone = createQueue("gone", Map.of());
        CompletableFuture<String> logged = new CompletableFuture<>();
        ActiveMQConnectionFactory factory = factory("");
        factory.getServerLocator().addIncomingInterceptor((packet, connection) -> {
            if (packet.getClass() == SessionBindingQueryResponseMessage.class) {
                logged.complete(packet.toString());
            }
            return true;
        });
        JMSContext busy = closedLater(factory.createContext());
        busy.createConsumer(gone);
        JMSConsumer other = busy.createConsumer(orders);
        JMSContext listening = context();
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        listening.setExceptionListener(failure::complete);
        listening.createConsumer(gone).setMessageListener(message -> {});

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "gone");

        assertThat(logged)
                .succeedsWithin(Duration.ofMillis(WAIT_MILLIS))
                .asString()
                .contains("gone", "deleted");
        assertThat(failure).succeedsWithin(Duration.ofMillis(WAIT_MILLIS));
        put("a");
        assertThat(text(other)).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({"false, 1048576, 2", "false, -1, 2", "true, 1048576, 0", "true, -1, 0"})
    void warnsOfPersistentSendsThatABrokenConnectionCanLose(boolean blocks, int windowBytes, int warnings) {
        try (LogLines lines = new LogLines(UnawaitedSends.class)) {
            JMSContext context = context(
                    RECONNECT + "&blockOnDurableSend=" + blocks + "&confirmationWindowSize=" + windowBytes,
                    JMSContext.AUTO_ACKNOWLEDGE);
            context.createProducer().send(orders, "a").send(orders, new byte[300_000]);
            awaitDepth("orders", 2);

            cut(coreSession(context));

            awaitClosed(CloseReason.CONNECTION_LOST);
            assertThat(lines.count()).isEqualTo(warnings);
        }
    }

    @Test
    void aCompletionListenerLearnsOfTheSendsThatAReconnectionInterrupts() {
        JMSContext context = context(RECONNECT + "&confirmationWindowSize=1048576", JMSContext.AUTO_ACKNOWLEDGE);
        context.createProducer().send(orders, "stored");
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        broker.store("default").beginOutage();
        context.createProducer()
                .setAsync(new CompletionListener() {
                    @Override
                    public void onCompletion(jakarta.jms.Message message) {
                        confirmed.complete(true);
                    }

                    @Override
                    public void onException(jakarta.jms.Message message, Exception cause) {
                        confirmed.complete(false);
                    }
                })
                .send(orders, "interrupted");

        cut(coreSession(context));
        broker.store("default").endOutage();

        assertThat(confirmed).succeedsWithin(Duration.ofMillis(WAIT_MILLIS)).isEqualTo(false);
    }
}
