package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that transactions that are in doubt during a backup are still in doubt after the restore, and can be completed
 * there (see docs/backup.md).
 */
@Timeout(300)
@Tag("system")
class InDoubtBackupTest {
    private static final BranchId COMMITTED = branch(1);
    private static final BranchId ROLLED_BACK = branch(2);
    private static final BranchId UNDECIDED = branch(3);

    @TempDir
    private Path folder;

    private static BranchId branch(int number) {
        return new BranchId(4711, new byte[] {(byte) number}, new byte[] {(byte) number, 2});
    }

    @Test
    void restoredPreparedBranchesAreInDoubtAndCanBeCommittedOrRolledBack() throws Exception {
        Path dump = folder.resolve("doubt.sql");
        try (EmbeddedMariaDb server = EmbeddedMariaDb.startTemporary();
                EmbeddedMariaDb other = EmbeddedMariaDb.startTemporary()) {
            try (EmbeddedBroker original = BackupTest.start(server, EmbeddedMariaDb.DATABASE)) {
                BackupTest.configure(original);
                BrokerSpi broker = (BrokerSpi) original.broker();
                VpnSpi vpn = broker.vpn("default");
                for (String name : List.of("a", "b", "c")) {
                    vpn.commit(WorkUnit.publishing(workQueueMessage(name))).orThrow();
                }
                prepareAckAndPublish(broker, COMMITTED, "of a");
                prepareAckAndPublish(broker, ROLLED_BACK, "of b");
                prepareAckAndPublish(broker, UNDECIDED, "x".repeat(400_000));
                DatabaseDump.write(server, EmbeddedMariaDb.DATABASE, dump);
                vpn.rollbackPrepared(COMMITTED).orThrow(); // Happens after the dump, so the backup does not contain it.
            }

            DatabaseDump.load(other, EmbeddedMariaDb.DATABASE, dump);

            try (EmbeddedBroker restored = BackupTest.start(other, EmbeddedMariaDb.DATABASE)) {
                BrokerSpi broker = (BrokerSpi) restored.broker();
                VpnSpi vpn = broker.vpn("default");
                assertThat(vpn.preparedBranches().stream().map(BranchId::of))
                        .containsExactlyInAnyOrder(COMMITTED, ROLLED_BACK, UNDECIDED);
                assertThat(bodies(broker)).as("all of it in doubt").isEmpty();

                assertThat(vpn.commitPrepared(COMMITTED)).isInstanceOf(CommitOutcome.Stored.class);
                vpn.rollbackPrepared(ROLLED_BACK).orThrow();

                assertThat(bodies(broker)).containsExactlyInAnyOrder("of a", "b");
                assertThat(vpn.preparedBranches().stream().map(BranchId::of)).containsExactly(UNDECIDED);
            }
            try (EmbeddedBroker reopened = BackupTest.start(other, EmbeddedMariaDb.DATABASE)) {
                BrokerSpi broker = (BrokerSpi) reopened.broker();
                VpnSpi vpn = broker.vpn("default");
                vpn.commitPrepared(UNDECIDED).orThrow();
                assertThat(bodies(broker)).containsExactlyInAnyOrder("of a", "b", "x".repeat(400_000));
            }
        }
    }

    private static Message workQueueMessage(String body) {
        return Message.to(TopicName.queueTopic(BackupLoad.WORK)).text(body).build();
    }

    /** Prepares a branch that acknowledges the next message and publishes another. */
    private static void prepareAckAndPublish(BrokerSpi broker, BranchId branch, String body) {
        VpnSpi vpn = broker.vpn("default");
        ConsumerFlow flow = broker.redelivery()
                .bindFlow(
                        Caller.management("default"), new BindRequest(EndpointKind.QUEUE, BackupLoad.WORK, "doubtful"));
        ConsumerSession session = flow.openSession();
        Delivery delivery = Objects.requireNonNull(new SynchronousReceiver(session).receive(Duration.ofSeconds(20)));
        WorkUnit unit = WorkUnit.acknowledging(delivery).publish(workQueueMessage(body));
        assertThat(vpn.prepare(branch, unit)).isInstanceOf(CommitOutcome.Stored.class);
        flow.close();
        session.close();
    }

    /** Returns the bodies of the deliverable messages, and leaves the messages on the queue. */
    private static List<String> bodies(BrokerSpi broker) {
        List<String> bodies = new ArrayList<>();
        ConsumerFlow flow = broker.redelivery()
                .bindFlow(Caller.management("default"), new BindRequest(EndpointKind.QUEUE, BackupLoad.WORK, "reader"));
        ConsumerSession session = flow.openSession();
        List<Delivery> received = new ArrayList<>();
        for (Delivery next = new SynchronousReceiver(session).receiveNow();
                next != null;
                next = new SynchronousReceiver(session).receiveNow()) {
            received.add(next);
            bodies.add(new String(next.message().body(), StandardCharsets.UTF_8));
        }
        received.forEach(each -> session.apply(each, DeliveryAction.RELEASE));
        flow.close();
        session.close();
        return bodies;
    }
}
