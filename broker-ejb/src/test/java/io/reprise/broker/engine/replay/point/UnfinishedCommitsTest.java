package io.reprise.broker.engine.replay.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.feature.NodeCommits;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.spi.management.ServerCommits.Progress;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster's owner respects the transaction manager of each node. Requests enter at the node that does not own the VPN. */
class UnfinishedCommitsTest {
    private static final String VPN = Broker.DEFAULT_VPN;

    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final Server server = new Server();

    private static final class Server implements ServerCommits {
        volatile List<String> ids = List.of();
        volatile Progress progress = Progress.RUNNING;
        volatile boolean unreadable;

        @Override
        public List<Unfinished> unfinished(String vpnName) {
            if (unreadable) {
                throw new BrokerException(ErrorCode.NOT_ALLOWED, "No log");
            }
            return ids.stream()
                    .map(id -> new Unfinished(id, vpnName, "java:/Shop"))
                    .toList();
        }

        @Override
        public Progress progressOf(BranchId branch) {
            return progress;
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseWaitsForEarlierCommitsButNotForLaterOnes(boolean onOwner) {
        String node = runServer(onOwner);
        server.ids = List.of("first");

        DeliveryPause pause = points().pause(EndpointNames.ALL, Duration.ofMinutes(1));

        assertThat(pause.drained()).isFalse();
        assertThat(pause.waitingFor()).contains("first", node, "java:/Shop");
        server.ids = List.of("later");
        assertThat(points().pauseStatus(pause.id()).drained()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseWaitsForANodeThatCannotTell(boolean onOwner) {
        String node = runServer(onOwner);
        server.unreadable = true;
        server.ids = List.of("first");

        DeliveryPause pause = points().pause(EndpointNames.ALL, Duration.ofMinutes(1));

        assertThat(pause.drained()).isFalse();
        assertThat(pause.waitingFor()).contains(node, "unknown");
        server.unreadable = false;
        assertThat(points().pauseStatus(pause.id()).waitingFor()).contains("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdministratorCannotContradictTheTransactionManager(boolean onOwner) {
        byte[] globalId = ("u".repeat(28) + runServer(onOwner)).getBytes(StandardCharsets.UTF_8);
        BranchId xid = new BranchId(131077, globalId, new byte[] {1});
        WorkUnit work = new WorkUnit();
        work.publish(Message.to(TopicName.of("t")).text("m").build());
        other().vpn().prepare(xid, work).orThrow();
        Transactions branches = other().administration().transactions();

        assertThatThrownBy(() -> branches.rollback(xid)).hasMessageContaining("still running");
        assertThatThrownBy(() -> branches.commit(xid)).hasMessageContaining("still running");
        server.progress = Progress.COMMITTED;
        assertThatThrownBy(() -> branches.rollback(xid)).hasMessageContaining("decided to commit");
        branches.commit(xid);

        assertThat(branches.get(xid).state()).isEqualTo(TransactionState.HEURISTICALLY_COMMITTED);
    }

    @Test
    void aRecoveryIsNotStoppedBeforeEarlierCommitsHaveFinished() {
        runServer(false);
        ReplayLogs.enable(other().administration());
        other().administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
        points().create(RestorePointRequest.named("p"));
        Recoveries recoveries = other().broker().replay().recoveries(Caller.management(VPN));
        server.ids = List.of("first");

        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues("q"), RecoveryOptions.DEFAULT))
                .id();

        assertThat(recoveries.get(id).reason()).contains("first", "java:/Shop");
        assertThatThrownBy(() -> recoveries.redo(id, RecoveryOptions.DEFAULT)).hasMessageContaining("stopping");
        server.ids = List.of("later");
        assertThat(recoveries.get(id).state()).isEqualTo(RecoveryState.STOPPED);
    }

    private String runServer(boolean onOwner) {
        InMemoryCluster.Node node = onOwner ? cluster.owner(VPN) : other();
        node.broker().shared(ServerCommits.Registry.class, NodeCommits::new).register(server);
        return node.name();
    }

    private InMemoryCluster.Node other() {
        return cluster.node(cluster.node(0).owns(VPN) ? 1 : 0);
    }

    private RestorePoints points() {
        return other().broker().replay().restorePoints(Caller.management(VPN));
    }
}
