package io.reprise.broker.ra.core;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a consumer that has received a part of a body when its message leaves the queue. */
final class CoreLargeBodyTest extends CoreFixture {
    private static final int LARGE_BYTES = 8 * LargeBody.CHUNK_BYTES;

    private final VpnSpi vpn = broker.broker().vpn("default");

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.AUTO_ACKNOWLEDGE, JMSContext.CLIENT_ACKNOWLEDGE, JMSContext.SESSION_TRANSACTED})
    void aReplacedMessageArrivesWholeAndTheConsumerGoesOn(int mode) throws JMSException {
        Queue latest = createQueue("latest", Map.of("maxMsgSpoolUsage", 0));
        LargeMessages.publish(vpn, "latest", LARGE_BYTES);
        JMSConsumer consumer = context("&callTimeout=10000", mode).createConsumer(latest);
        BytesMessage large = (BytesMessage) consumer.receive(WAIT_MILLIS);

        vpn.commit(WorkUnit.publishing(
                        Message.to(TopicName.queueTopic("latest")).text("next").build()))
                .orThrow();

        assertWholeOnceDeleted(large);
        assertThat(text(consumer)).isEqualTo("next");
    }

    @Test
    void aMessageThatAReplaySetsAsideArrivesWholeAndTheConsumerGoesOn() throws JMSException {
        LargeMessages.publish(vpn, "orders", LARGE_BYTES);
        broker.administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 10)));
        context().createProducer().send(createQueue("other", Map.of()), "logged");
        JMSConsumer consumer =
                context("&callTimeout=10000", JMSContext.AUTO_ACKNOWLEDGE).createConsumer(orders);
        BytesMessage large = (BytesMessage) consumer.receive(WAIT_MILLIS);

        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "orders",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0)
                                .with(ReplayBacklog.DISCARD));
        put("next");

        assertWholeOnceDeleted(large);
        assertThat(text(consumer)).isEqualTo("next");
    }

    @Test
    void aBodyThatIsGoneBeforeItIsSentFailsAloneAndTheConsumerGoesOn() {
        Queue files = createQueue("files", Map.of("maxRedelivery", 1));
        Message large = LargeMessages.upload(vpn, "files", LARGE_BYTES);
        vpn.commit(WorkUnit.publishing(large)).orThrow();
        broker.store("default")
                .deleteUploads(List.of(
                        UploadRef.of(Objects.requireNonNull(large.largeBody()).id())));
        JMSContext context = context();
        context.createProducer().send(files, "next");

        assertThat(text(context.createConsumer(files))).isEqualTo("next");
        awaitDepth(DEAD, 1);
    }

    private void assertWholeOnceDeleted(BytesMessage large) throws JMSException {
        until(() -> broker.store("default").uploadedBytes() == 0);
        LargeMessages.Check body = new LargeMessages.Check();
        large.setObjectProperty("JMS_AMQ_SaveStream", body);
        assertThat(body.length()).isEqualTo(LARGE_BYTES);
    }
}
