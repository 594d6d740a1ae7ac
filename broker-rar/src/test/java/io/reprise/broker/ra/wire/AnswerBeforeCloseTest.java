package io.reprise.broker.ra.wire;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.ra.fake.LateOutcomes;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stock clients on node 1 of two, whose connection the broker ends while an acknowledgement is being stored. */
@Tag("no-linked-rerun")
class AnswerBeforeCloseTest {
    private static final Duration WAIT = Duration.ofSeconds(40);
    private static final Executor OWN_THREAD = task -> new Thread(task).start();

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private final LateOutcomes outcomes = new LateOutcomes();
    private final CompletableFuture<JMSException> connectionFailure = new CompletableFuture<>();

    enum Cause {
        HANDOVER,
        STOP,
        OWNER_FAILURE
    }

    @ParameterizedTest
    @CsvSource({
        "CORE, 1, HANDOVER",
        "CORE, 1, STOP",
        "CORE, 1, OWNER_FAILURE",
        "CORE, 2, STOP",
        "CORE, 0, HANDOVER",
        "AMQP, 0, HANDOVER",
        "AMQP, 0, STOP",
        "AMQP, 0, OWNER_FAILURE"
    })
    void aStoredAcknowledgementIsAnswered(Protocol protocol, int sessionMode, Cause cause) {
        CompletableFuture<String> consumed = consume(protocol, sessionMode);

        reportDuringClose(cause);

        assertThat(consumed).succeedsWithin(WAIT).isEqualTo("a");
        if (protocol == Protocol.AMQP) {
            // Until Qpid JMS has seen the broker's close, closing its context sends a rollback that would fail.
            assertThat(connectionFailure).succeedsWithin(WAIT);
        }
    }

    @Test
    void mqttReleasesAMessageWhoseReceiptIsStored() throws IOException {
        nodes.listenThrough(1, outcomes.decorate(nodes.node(1).broker()));
        MqttPeer peer = nodes.closedLater(new MqttPeer(nodes.port(1, Protocol.MQTT), 5));
        peer.connect("a", "ann", "secret", 0, MqttPeer.PERSISTENT, "");
        peer.subscribe("t", 2);
        peer.publish("t", 2, "x");
        int packetId = peer.read().id();
        outcomes.hold();
        peer.acknowledge(MqttPeer.PUBREC, packetId);
        peer.flush();

        reportDuringClose(Cause.STOP);

        assertThat(peer.read().type()).isEqualTo("PUBREL");
    }

    @Test
    void receiveReturnsAMessageWhoseAcknowledgementMayBeStored() {
        CompletableFuture<String> consumed = consume(Protocol.CORE, JMSContext.AUTO_ACKNOWLEDGE);
        outcomes.awaitStored();

        outcomes.report(new CommitOutcome.Unknown("the owner failed"));

        assertThat(consumed).succeedsWithin(WAIT).isEqualTo("a");
    }

    @Test
    void receiveReturnsTheMessageIfAStoppingServerNeverLearnsTheOutcome() {
        CompletableFuture<String> consumed = consume(Protocol.CORE, JMSContext.AUTO_ACKNOWLEDGE);
        outcomes.awaitStored();

        nodes.stop(1);

        assertThat(consumed).succeedsWithin(WAIT).isEqualTo("a");
    }

    @Test
    @Tag("campaign")
    void receiveReturnsTheMessageBeforeTheClientsCallTimesOut() {
        assertThat(consume(Protocol.CORE, JMSContext.AUTO_ACKNOWLEDGE))
                .succeedsWithin(WAIT)
                .isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.AUTO_ACKNOWLEDGE, JMSContext.SESSION_TRANSACTED})
    void aRejectedAcknowledgementAndAnUnknownCommitAreNotConfirmed(int sessionMode) {
        CompletableFuture<String> consumed = consume(Protocol.CORE, sessionMode);
        outcomes.awaitStored();

        outcomes.report(
                sessionMode == JMSContext.AUTO_ACKNOWLEDGE
                        ? new CommitOutcome.Rejected(ErrorCode.DELIVERY_LOST, "the owner changed")
                        : new CommitOutcome.Unknown("the owner failed"));

        assertThat(consumed).failsWithin(WAIT).withThrowableThat().withCauseInstanceOf(JMSRuntimeException.class);
    }

    @Test
    @Tag("slow")
    void aReconnectingClientReceivesEveryMessageThroughHandovers() {
        List<String> sent = IntStream.range(0, 600).mapToObj(Integer::toString).toList();
        sent.forEach(text -> nodes.put(0, text));
        JMSContext context =
                nodes.closedLater(core("&reconnectAttempts=-1&retryInterval=20").createContext());
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        List<String> received = new ArrayList<>();
        CompletableFuture<Void> handovers = CompletableFuture.allOf();

        while (!received.contains("599")) {
            try {
                received.add(Objects.requireNonNull(consumer.receiveBody(String.class, WAIT.toMillis())));
            } catch (JMSRuntimeException interrupted) {
                continue;
            }
            if (received.size() % 100 == 1) {
                int next = 1 - received.size() / 100 % 2;
                handovers = handovers.thenRunAsync(() -> nodes.handOver(next), OWN_THREAD);
            }
        }

        assertThat(handovers).succeedsWithin(WAIT);
        assertThat(received).containsAll(sent);
    }

    private void reportDuringClose(Cause cause) {
        CommitOutcome stored = outcomes.awaitStored();
        try (LogLines closes = new LogLines(WireConnection.class)) {
            CompletableFuture<Void> change = CompletableFuture.runAsync(
                    () -> {
                        switch (cause) {
                            case HANDOVER -> nodes.handOver(1);
                            case STOP -> nodes.stop(1);
                            case OWNER_FAILURE -> nodes.node(0).kill();
                        }
                    },
                    OWN_THREAD);
            soon().until(() -> closes.count() > 0);
            outcomes.report(stored);
            change.join();
        }
    }

    private CompletableFuture<String> consume(Protocol protocol, int sessionMode) {
        nodes.listenThrough(1, outcomes.decorate(nodes.node(1).broker()));
        nodes.put(0, "a");
        outcomes.hold();
        ConnectionFactory factory = protocol == Protocol.CORE ? core("") : nodes.amqp(1, "");
        JMSContext context = nodes.closedLater(factory.createContext(sessionMode));
        context.setExceptionListener(connectionFailure::complete);
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        return CompletableFuture.supplyAsync(
                () -> {
                    String text = consumer.receiveBody(String.class, WAIT.toMillis());
                    if (sessionMode == JMSContext.SESSION_TRANSACTED) {
                        context.commit();
                    } else if (sessionMode == JMSContext.CLIENT_ACKNOWLEDGE) {
                        context.acknowledge();
                    }
                    return text;
                },
                OWN_THREAD);
    }

    private ConnectionFactory core(String options) {
        return nodes.core(1, "&blockOnAcknowledge=true" + options);
    }
}
