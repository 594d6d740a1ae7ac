package io.reprise.broker.ra.xa;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.decision.KeptDecisions;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.RetriableXaResource;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A sender inserts a row and sends a message in each XA transaction, in either order, with the real transaction manager and an in-memory
 * cluster of three. Faults hit each step of its {@link OverlappedCommit}: they refuse or lose an entry, lose its answer, or replace the
 * owner. In most transactions the broker can store nothing until then, so the sender's resource votes for a prepare that is not yet
 * durable. After each transaction and its recovery:
 *
 * <ul>
 *   <li>The row and the message both exist if the commit returned, and neither exists if it was rolled back. Nothing is in doubt.
 *   <li>The broker has not committed before the database.
 *   <li>The transaction has committed if there was no fault before the decision, and the database agreed.
 * </ul>
 *
 * <p>The seed fixes the transactions and the faults, but not the timing.
 */
@Tag("slow")
@Tag("no-linked-rerun")
class SenderSimulationTest {
    private static final String VPN = Broker.DEFAULT_VPN;

    private enum Fault {
        NONE,
        REFUSED_APPEND,
        LOST_APPEND,
        LOST_ANSWER,
        TAKEOVER,
        FAILOVER
    }

    private enum Point {
        DATABASE_PREPARE,
        /** The database and the sender's resource have voted, and the second resource has not. */
        BEFORE_LAST_VOTE,
        DATABASE_COMMIT
    }

    /** @param slowDisk whether the broker can store nothing until the fault, if that comes before the decision */
    private record Step(Fault fault, Point point, boolean insertFirst, boolean slowDisk, boolean databaseRefuses) {}

    private final InMemoryCluster cluster = InMemoryCluster.start(3);

    /** The sender's node, which no fault stops. */
    private final InMemoryCluster.Node node = cluster.node(1);

    private final TransactionManager manager = TestTransactions.manager();
    private final BranchRegistry registry = new BranchRegistry();
    private final FixedAccess access = new FixedAccess(node.broker().vpn(VPN), registry);
    private final List<String> rows = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("campaign.senders.seeds", 2))
                .map(index -> Seeds.seed() + index);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachTransactionLeavesItsRowAndItsMessageOrNeither(long seed) throws Exception {
        node.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE),
                        List.of(TopicFilter.of("a/b")));
        node.administration()
                .createEndpoint(
                        EndpointKind.QUEUE, "other", EndpointSettings.clientCreated(EndpointKind.QUEUE), List.of());
        registry.setDecisionsIfAbsent(new KeptDecisions(
                TestTransactions.server(),
                new NarayanaLog(getClass()::getClassLoader),
                ServerCommits.Registry.of(node.broker())));

        for (Step step : steps(new Random(seed * 0x9E3779B97F4A7C15L))) {
            Sending sending = new Sending(step);
            boolean committed = sending.run();
            recover(rows.contains(sending.text));

            String run = step + " of seed " + seed;
            assertThat(messages()).as("messages after %s", run).isEqualTo(rows);
            assertThat(rows.contains(sending.text)).as("the row of %s", run).isEqualTo(committed);
            if (step.databaseRefuses() || step.fault() == Fault.NONE || step.point() == Point.DATABASE_COMMIT) {
                assertThat(committed).as("the outcome of %s", run).isEqualTo(!step.databaseRefuses());
            }
        }
    }

    /** Returns each fault at each point, in a random order. */
    private static List<Step> steps(Random random) {
        List<Step> steps = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (Point point : Point.values()) {
                boolean early = point != Point.DATABASE_COMMIT;
                steps.add(new Step(
                        fault,
                        point,
                        random.nextBoolean(),
                        early && random.nextInt(4) > 0,
                        point == Point.DATABASE_PREPARE && random.nextInt(4) == 0));
            }
        }
        Collections.shuffle(steps, random);
        return steps;
    }

    /** Does what the transaction manager's recovery would. The database has committed exactly if a decision was logged. */
    private void recover(boolean decided) {
        XAResource recovery = VpnXaResource.forRecovery(access);
        soon().ignoreExceptions().until(() -> {
            // This uses up a fault that is still armed, and follows any prepare that is still on its way.
            Message other = Message.to(TopicName.queueTopic("other")).build();
            if (!(node.vpn().commit(WorkUnit.publishing(other)) instanceof CommitOutcome.Stored)) {
                return false;
            }
            Xid[] inDoubt = recovery.recover(XAResource.TMSTARTRSCAN);
            for (Xid xid : inDoubt) {
                if (decided) {
                    recovery.commit(xid, false);
                } else {
                    recovery.rollback(xid);
                }
            }
            return inDoubt.length == 0;
        });
    }

    private List<String> messages() {
        return Stream.generate(node.browse(EndpointKind.QUEUE, "q", "")::next)
                .takeWhile(Objects::nonNull)
                .map(stored -> new String(stored.message().body(), StandardCharsets.UTF_8))
                .toList();
    }

    /** One transaction. */
    private final class Sending {
        private final Step step;
        private final String text;
        private final RecordingParticipant sender = new RecordingParticipant();
        private final InMemoryVpnStore store = cluster.catalog().store(VPN);
        private boolean overlapped;
        private boolean earlyCommit;

        Sending(Step step) {
            this.step = step;
            this.text = step.toString();
        }

        /** Returns whether the application is told that the transaction has committed. */
        boolean run() throws Exception {
            manager.begin();
            if (step.insertFirst()) {
                insert();
                send();
            } else {
                send();
                insert();
            }
            enlist(new ForeignResource() {
                @Override
                public int prepare(Xid xid) {
                    reach(Point.BEFORE_LAST_VOTE);
                    return XA_RDONLY;
                }
            });
            if (step.slowDisk()) {
                store.beginOutage();
            }
            boolean committed = commit();
            assertThat(overlapped)
                    .as("the broker prepared beside the database in %s", step)
                    .isTrue();
            assertThat(earlyCommit)
                    .as("the message came before its row in %s", step)
                    .isFalse();
            return committed;
        }

        private boolean commit() throws Exception {
            try {
                manager.commit();
                return true;
            } catch (RollbackException rolledBack) {
                return false;
            }
        }

        private void insert() throws Exception {
            XAResource database = new ForeignResource() {
                @Override
                public int prepare(Xid xid) throws XAException {
                    overlapped = Objects.requireNonNull(sender.branch()).state() == BranchState.PREPARING;
                    reach(Point.DATABASE_PREPARE);
                    if (step.databaseRefuses()) {
                        throw new XAException(XAException.XA_RBROLLBACK);
                    }
                    return XA_OK;
                }

                @Override
                public void commit(Xid xid, boolean onePhase) {
                    earlyCommit = Objects.requireNonNull(sender.branch()).state() != BranchState.PREPARED;
                    reach(Point.DATABASE_COMMIT);
                    rows.add(text);
                }
            };
            enlist(new NamedResource(new RetriableXaResource(database, null, registry), "java:/Shop", "MariaDB", "11"));
        }

        /** WildFly's pool ends the association before the first phase. */
        private void send() throws Exception {
            XAResource resource = VpnXaResource.of(access, sender);
            enlist(resource);
            sender.publish(text);
            manager.getTransaction().delistResource(resource, XAResource.TMSUCCESS);
        }

        private void enlist(XAResource resource) throws Exception {
            assertThat(manager.getTransaction().enlistResource(resource)).isTrue();
        }

        private void reach(Point point) {
            if (point != step.point()) {
                return;
            }
            switch (step.fault()) {
                case NONE -> {}
                case REFUSED_APPEND -> store.refuseNextAppend("a test");
                case LOST_APPEND -> store.failNext(InMemoryVpnStore.Call.APPEND, InMemoryVpnStore.Fault.NOT_DONE);
                case LOST_ANSWER -> store.failNext(InMemoryVpnStore.Call.APPEND, InMemoryVpnStore.Fault.DONE_UNKNOWN);
                case TAKEOVER -> store.takeOver();
                case FAILOVER -> replaceOwner();
            }
            store.endOutage();
        }

        private void replaceOwner() {
            InMemoryCluster.Node owner = cluster.owner(VPN);
            if (owner == node) {
                store.takeOver();
            } else {
                owner.kill();
                owner.restart();
            }
        }
    }
}
