package io.reprise.broker.ra.jms;

import static io.reprise.broker.engine.fixture.LargeMessages.CHUNKED;
import static io.reprise.broker.engine.fixture.LargeMessages.ONLY_STREAMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.model.publish.BranchId;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import jakarta.jms.XAJMSContext;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.Serializable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large messages and Artemis's stream properties on a declared queue. */
@Tag("no-linked-rerun")
class LargeMessageTest {
    private static final String INPUT = "JMS_AMQ_InputStream";
    private static final String SAVE = "JMS_AMQ_SaveStream";

    private final InMemoryBroker broker = InMemoryBroker.start(
            InstantSource.system(), settings -> settings.withCheckpointInterval(Duration.ofMillis(50)));
    private final RepriseConnectionFactory factory = new RepriseConnectionFactory(
            broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
    private final JMSContext context = factory.createContext();
    private final Queue files = () -> "files";

    @AfterEach
    void close() {
        context.close();
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, CHUNKED, ONLY_STREAMED})
    void aReceivedBodyStaysReadableAfterTheBrokerHasDeletedIt(int length) throws Exception {
        context.createProducer().send(files, streamed(length));

        BytesMessage received = (BytesMessage) receive();
        awaitNoChunks();

        assertThat(save(received, SAVE)).isEqualTo(length);
        assertThat(save(received, "JMS_AMQ_OutputStream")).isEqualTo(length);
        assertThat(received.getBodyLength()).isEqualTo(length);
        assertThat(received.readByte()).isEqualTo((byte) 'a');
        assertThat(received.getBody(byte[].class).length).isEqualTo(length);
        assertThat(received.propertyExists(INPUT)).isFalse();
    }

    @Test
    void aListenerMayReadTheBodyLater() throws Exception {
        CompletableFuture<Message> received = new CompletableFuture<>();
        context.createProducer().send(files, streamed(CHUNKED));

        context.createConsumer(files).setMessageListener(received::complete);
        Message message = received.get();
        awaitNoChunks();

        assertThat(save(message, SAVE)).isEqualTo(CHUNKED);
    }

    @Test
    void largeTextsMapsAndObjectsArriveWhole() {
        String text = "x".repeat(ONLY_STREAMED);
        JMSConsumer consumer = context.createConsumer(files);

        context.createProducer().send(files, text);
        assertThat(text.equals(consumer.receiveBody(String.class))).isTrue();
        context.createProducer().send(files, Map.<String, Object>of("text", text));
        assertThat(text.equals(consumer.receiveBody(Map.class).get("text"))).isTrue();
        context.createProducer().send(files, (Serializable) text);
        assertThat(text.equals(consumer.receiveBody(String.class))).isTrue();
    }

    @Test
    void aStreamMessageCarriesAStream() throws Exception {
        StreamMessage message = context.createStreamMessage();
        message.setObjectProperty(INPUT, LargeMessages.body(CHUNKED));
        context.createProducer().send(files, message);

        StreamMessage received = (StreamMessage) receive();

        assertThat(save(received, SAVE)).isEqualTo(CHUNKED);
        assertThat(((byte[]) received.readObject()).length).isEqualTo(CHUNKED);
    }

    @Test
    void aBrowserReadsTheBodyOnDemand() throws Exception {
        context.createProducer().send(files, streamed(CHUNKED));

        Message browsed =
                (Message) context.createBrowser(files).getEnumeration().nextElement();

        assertThat(save(browsed, SAVE)).isEqualTo(CHUNKED);
        assertThat(save(receive(), SAVE)).isEqualTo(CHUNKED);
    }

    @Test
    void aReceivedMessageCanBeSentToAQueueOrATopic() throws Exception {
        Topic news = context.createTopic("news");
        JMSConsumer subscriber = context.createConsumer(news);
        context.createProducer().send(files, streamed(CHUNKED));
        Message received = receive();

        context.createProducer().send(files, received).send(news, received);

        assertThat(save(receive(), SAVE)).isEqualTo(CHUNKED);
        assertThat(save(subscriber.receive(), SAVE)).isEqualTo(CHUNKED);
    }

    @Test
    void aLocalRollbackDeletesTheBody() throws Exception {
        try (JMSContext transacted = factory.createContext(Session.SESSION_TRANSACTED)) {
            transacted.createProducer().send(files, streamed(CHUNKED));
            assertThat(uploadedBytes()).isEqualTo(CHUNKED);
            transacted.rollback();
            awaitNoChunks();

            transacted.createProducer().send(files, streamed(CHUNKED + 1));
            transacted.commit();
        }

        assertThat(save(receive(), SAVE)).isEqualTo(CHUNKED + 1);
    }

    @Test
    void anXaRollbackDeletesTheBody() throws Exception {
        try (XAJMSContext xa = factory.createXAContext()) {
            XAResource resource = xa.getXAResource();
            for (byte i = 0; i < 3; i++) {
                BranchId branch = new BranchId(1, new byte[] {i}, new byte[] {1});
                awaitNoChunks();
                resource.start(branch, XAResource.TMNOFLAGS);
                xa.createProducer().send(files, streamed(CHUNKED + i));
                resource.end(branch, XAResource.TMSUCCESS);
                if (i > 0) {
                    resource.prepare(branch);
                }
                if (i < 2) {
                    resource.rollback(branch);
                } else {
                    resource.commit(branch, false);
                }
            }
        }

        assertThat(save(receive(), SAVE)).isEqualTo(CHUNKED + 2);
    }

    @Test
    void aFailingStreamSendsNothing() throws Exception {
        BytesMessage message = context.createBytesMessage();
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        message.setObjectProperty(INPUT, new SequenceInputStream(LargeMessages.body(CHUNKED), closed));

        assertThatThrownBy(() -> context.createProducer().send(files, message))
                .hasMessageContainingAll(INPUT, "Stream closed");
        assertThatThrownBy(() -> context.createProducer().send(files, message))
                .hasMessageContaining("Set a new stream");

        awaitNoChunks();
        assertThat(context.createConsumer(files).receiveNoWait()).isNull();
    }

    @Test
    void refusesAPropertyOfTheWrongTypeOrDirection() throws Exception {
        BytesMessage fresh = context.createBytesMessage();
        context.createProducer().send(files, streamed(1));
        Message received = receive();

        assertThatThrownBy(() -> fresh.setObjectProperty(INPUT, "file.txt"))
                .hasMessageContaining("java.io.InputStream");
        assertThatThrownBy(() -> save(fresh, SAVE)).isInstanceOf(jakarta.jms.IllegalStateException.class);
        assertThatThrownBy(() -> received.setObjectProperty(INPUT, LargeMessages.body(1)))
                .isInstanceOf(MessageNotWriteableException.class);
        fresh.setObjectProperty(INPUT, LargeMessages.body(1));
        fresh.writeInt(1);
        assertThatThrownBy(() -> context.createProducer().send(files, fresh)).hasMessageContaining("written values");
    }

    private Message streamed(int length) throws JMSException {
        BytesMessage message = context.createBytesMessage();
        message.setObjectProperty(INPUT, LargeMessages.body(length));
        return message;
    }

    private Message receive() {
        try (JMSConsumer consumer = context.createConsumer(files)) {
            return consumer.receive(ClientFixture.TIMEOUT_MILLIS);
        }
    }

    private static int save(Message message, String property) throws JMSException {
        LargeMessages.Check check = new LargeMessages.Check();
        message.setObjectProperty(property, check);
        return check.length();
    }

    private long uploadedBytes() {
        return broker.store("default").uploadedBytes();
    }

    private void awaitNoChunks() {
        await().atMost(Duration.ofMinutes(1)).until(() -> uploadedBytes() == 0);
    }
}
