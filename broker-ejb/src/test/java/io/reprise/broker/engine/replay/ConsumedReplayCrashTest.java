package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.store.AckTable;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The record of acknowledgements on MariaDB. A killed owner leaves one part of it in a checkpoint, and the rest in the log's tail. */
@Tag("system")
class ConsumedReplayCrashTest {
    private static final ReplayRequest ALL =
            ReplayRequest.consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), false));
    private static final int CHECKPOINTED = 300;

    @Test
    void theRecordSurvivesAKill() throws IOException {
        MariaDbServer server = MariaDbServer.shared();
        String url = server.url(server.newDatabase());
        try (InteractiveProcess owner =
                ChildJvm.start(ConsumedReplayCrashTest.class, url, server.user(), server.password())) {
            assertThat(owner.nextLine()).isEqualTo("ready");
        }

        try (TestBroker successor = TestBroker.onDatabase(url, server.user(), server.password())) {
            Replay replays = successor.replay();
            RestorePoints points = successor.broker.replay().restorePoints(Caller.management(Broker.DEFAULT_VPN));
            assertThat(points.get("moved").covered()).isTrue();
            assertThat(points.get("half").covered()).isFalse();
            points.delete("half");
            replays.start(MANAGEMENT, EndpointKind.QUEUE, "q", ALL);
            assertThat(replays.preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.since("moved"))
                            .matchingMsgs())
                    .isEqualTo(10);
            ConsumerSession session = successor.consume("q");
            for (int n = 0; n < CHECKPOINTED + 10; n++) {
                assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("m" + n);
            }

            AckTable table = successor.core().store().acks();
            points.delete("moved");
            assertThat(table.restorePoints()).isEmpty();
            table.deleteBefore(table.oldest(1).get(0).endOffset());
            assertThat(replays.preview(MANAGEMENT, EndpointKind.QUEUE, "q", ALL).matchingMsgs())
                    .isEqualTo(10);
        }
    }

    /** The owner. Its arguments are the database's URL, user and password. */
    public static void main(String[] args) throws IOException {
        EngineSettings settings = TestSettings.defaults("killed")
                .withCheckpointInterval(Duration.ofHours(1))
                .build();
        TestBroker broker = TestBroker.onDatabase(args[0], args[1], args[2], settings);
        ReplayLogs.enable(broker.administration);
        broker.createQueue("q", TestVpn.queue());
        ConsumerSession session = broker.consume("q");
        Checkpointer checkpointer =
                new Checkpointer(broker.core(), new AtomicLong(), new HistoryWriter(broker.core(), 1));
        for (int n = 0; n < CHECKPOINTED + 10; n++) {
            if (n % 100 == 0) {
                broker.broker
                        .replay()
                        .restorePoints(Caller.management(Broker.DEFAULT_VPN))
                        .create(RestorePointRequest.named("moved").replacing());
                checkpointer.runOnce();
            }
            broker.vpn
                    .commit(WorkUnit.publishing(TestVpn.message(TopicName.QUEUE_PREFIX + "q", "m" + n)))
                    .orThrow();
            broker.vpn.commit(WorkUnit.acknowledging(TestVpn.next(session))).orThrow();
        }
        startAHalfDoneReplayOver(broker);
        System.out.println("ready");
        System.in.readAllBytes();
    }

    private static void startAHalfDoneReplayOver(TestBroker broker) {
        broker.createQueue("r", TestVpn.queue());
        ConsumerSession session = broker.consume("r");
        for (String text : List.of("a", "b")) {
            broker.vpn
                    .commit(WorkUnit.publishing(TestVpn.message(TopicName.QUEUE_PREFIX + "r", text)))
                    .orThrow();
            broker.vpn.commit(WorkUnit.acknowledging(TestVpn.next(session))).orThrow();
        }
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "r", ReplayRequest.since("moved"));
        broker.vpn.commit(WorkUnit.acknowledging(TestVpn.next(session))).orThrow();
        broker.broker
                .replay()
                .restorePoints(Caller.management(Broker.DEFAULT_VPN))
                .create(RestorePointRequest.named("half"));
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "r", ReplayRequest.since("moved"));
    }
}
