package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a broker on MariaDB. Half of its keys are only in checkpoint rows, and the other half is in the log's tail. */
@Tag("system")
class KeyCrashTest {
    private static final List<String> HALVES = List.of("checkpointed", "logged");

    @Test
    void allKeysSurviveAKill() throws IOException {
        MariaDbServer server = MariaDbServer.shared();
        String url = server.url(server.newDatabase());
        try (InteractiveProcess owner = ChildJvm.start(KeyCrashTest.class, url, server.user(), server.password())) {
            assertThat(owner.nextLine()).isEqualTo("ready");
        }

        try (TestBroker successor = TestBroker.onDatabase(url, server.user(), server.password())) {
            for (String half : HALVES) {
                send(successor, "duplicate", KeyProperties.DUPLICATE_ID, half);
                send(successor, "new value", "symbol", half);
                send(successor, "cancellation", KeyProperties.CANCEL_SCHEDULED, half);
            }

            assertThat(Stream.generate(() -> TestVpn.nextText(successor.consume("q")))
                            .limit(7))
                    .containsExactly("once", "first", "once", "first", "new value", "new value", null);
            assertThat(successor
                            .administration
                            .endpointStatistics(EndpointKind.QUEUE, "q")
                            .delayedMsgCount())
                    .isZero();
        }
    }

    /** The owner. Its arguments are the database's URL, user and password. */
    public static void main(String[] args) throws IOException {
        EngineSettings settings = TestSettings.defaults("killed")
                .withCheckpointInterval(Duration.ofHours(1))
                .build();
        TestBroker broker = TestBroker.onDatabase(args[0], args[1], args[2], settings);
        broker.createQueue(
                "q", EndpointSettings.standard(EndpointKind.QUEUE).with(EndpointAttributes.LAST_VALUE_KEY, "symbol"));
        sendKeys(broker, HALVES.get(0));
        for (long commits = CommitBlock.blockEnd(1); commits > 0; commits--) {
            broker.vpn
                    .commit(WorkUnit.publishing(TestVpn.message("unrouted", "fills the index block")))
                    .orThrow();
        }
        new Checkpointer(broker.core(), new AtomicLong(), new HistoryWriter(broker.core(), 1)).runOnce();
        sendKeys(broker, HALVES.get(1));
        System.out.println("ready");
        System.in.readAllBytes();
    }

    private static void sendKeys(TestBroker broker, String key) {
        send(broker, "once", KeyProperties.DUPLICATE_ID, key);
        send(broker, "first", "JMSXGroupID", key);
        send(broker, "second", "JMSXGroupID", key);
        send(broker, "old value", "symbol", key);
        send(broker, "reminder", KeyProperties.SCHEDULE_KEY, key);
    }

    private static void send(TestBroker broker, String text, String property, String key) {
        Message message = Message.to(TopicName.queueTopic("q"))
                .text(text)
                .property(property, key)
                .deliveryTimeMillis(property.equals(KeyProperties.SCHEDULE_KEY) ? Long.MAX_VALUE / 4 : 0)
                .build();
        broker.vpn.commit(WorkUnit.publishing(message)).orThrow();
    }
}
