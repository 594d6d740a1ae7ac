package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A move to the dead message queue is one log entry (a single database row), so the message is on exactly one queue after any
 * fault [LOG.md L2, L13].
 */
@Timeout(120)
class DeadLetterCrashTest {
    private static final String DEAD_MESSAGES = "#DEAD_MSG_QUEUE";

    /**
     * Only the entry of a move contains the name of the source queue, so the proxy uses the name to recognise that
     * entry.
     */
    private static final String QUEUE = "where-it-died";

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();
    private FaultyProxy proxy;

    @BeforeEach
    void createQueueWithTwoMessages() throws IOException {
        try (TestBroker broker = TestBroker.onDatabase(server.url(schema), server.user(), server.password())) {
            EndpointSettings once =
                    EndpointSettings.clientCreated(EndpointKind.QUEUE).with(EndpointAttributes.MAX_REDELIVERY, 1L);
            broker.createQueue(QUEUE, once, "q");
            broker.vpn.commit(WorkUnit.publishing(TestVpn.message("q", "m"))).orThrow();
            broker.vpn.commit(WorkUnit.publishing(TestVpn.message("q", "next"))).orThrow();
        }
        proxy = new FaultyProxy(server.port(), QUEUE);
    }

    @AfterEach
    void closeProxy() throws IOException {
        proxy.close();
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"CUT_BEFORE", "CUT_AFTER", "CUT_WHILE", "CUT_DELIVER_LATE"})
    void messageIsMovedOnceIfTheConnectionIsCutDuringTheMove(Fault cut) {
        try (TestBroker broker =
                TestBroker.onDatabase(server.url(schema, proxy.port()), server.user(), server.password())) {
            ConsumerSession session = broker.consume(QUEUE);
            Delivery first = next(session);
            proxy.arm(cut);

            session.apply(first, DeliveryAction.FAIL);

            Awaitility.await()
                    .atMost(SOON)
                    .until(() -> texts(broker, DEAD_MESSAGES).size() == 1);
            assertThat(proxy.markedCount()).as("the move was met, and repeated").isEqualTo(2);
            proxy.deliverLate();
            assertMoved(broker);
        }
        assertMovedAfterRecovery();
    }

    @Test
    @Tag("system")
    void killBeforeTheCommitLeavesTheMessageToBeMovedAtItsNextDelivery() throws Exception {
        killWhileMoving(Fault.HOLD_REQUEST);

        try (TestBroker broker = open()) {
            // The killed broker's insert arrives only now, when its commit number is already taken.
            proxy.resume();
            assertThat(texts(broker, QUEUE)).containsExactly("m", "next");
            assertThat(texts(broker, DEAD_MESSAGES)).isEmpty();

            ConsumerSession session = broker.consume(QUEUE);
            Delivery first = next(session);
            if (TestVpn.text(first).equals("m")) {
                // The broker died before it recorded the delivery, so the attempt is repeated.
                session.apply(first, DeliveryAction.FAIL);
                Awaitility.await()
                        .atMost(SOON)
                        .until(() -> texts(broker, DEAD_MESSAGES).size() == 1);
            }
            session.apply(first, DeliveryAction.RELEASE);
            assertMoved(broker);
        }
        assertMovedAfterRecovery();
    }

    @Test
    @Tag("system")
    void killAfterTheCommitLeavesTheMessageOnTheDeadMessageQueue() throws Exception {
        killWhileMoving(Fault.HOLD_ANSWER);

        assertMovedAfterRecovery();
    }

    private void killWhileMoving(Fault moment) throws Exception {
        try (DeadLetteringProcess process =
                DeadLetteringProcess.start(server.url(schema, proxy.port()), server.user(), server.password(), QUEUE)) {
            proxy.arm(moment);
            process.fail();
            proxy.awaitHeld();
        }
    }

    private void assertMovedAfterRecovery() {
        try (TestBroker broker = open()) {
            assertMoved(broker);
        }
    }

    private static void assertMoved(TestBroker broker) {
        assertThat(texts(broker, QUEUE)).containsExactly("next");
        assertThat(texts(broker, DEAD_MESSAGES)).containsExactly("m");
    }

    private TestBroker open() {
        return TestBroker.onDatabase(server.url(schema), server.user(), server.password());
    }

    private static Delivery next(ConsumerSession session) {
        return Objects.requireNonNull(receive(session, SOON));
    }

    private static List<String> texts(TestBroker broker, String queue) {
        List<String> texts = new ArrayList<>();
        Browse browse = broker.browse(EndpointKind.QUEUE, queue, "");
        for (StoredMessage message = browse.next(); message != null; message = browse.next()) {
            texts.add(new String(message.message().body(), StandardCharsets.UTF_8));
        }
        return texts;
    }
}
