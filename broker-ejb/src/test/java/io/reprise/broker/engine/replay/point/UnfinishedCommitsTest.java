package io.reprise.broker.engine.replay.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.FakeTransactionLog;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.management.VpnSettings;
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
import io.reprise.broker.model.vpn.VpnName;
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

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseWaitsForEarlierCommitsButNotForLaterOnes(boolean onOwner) {
        FakeTransactionLog server = runServer(onOwner);
        server.leaveUnfinished("first", "");

        DeliveryPause pause = points().pause(EndpointNames.ALL, Duration.ofMinutes(1));

        assertThat(pause.drained()).isFalse();
        assertThat(pause.waitingFor()).contains("first", server.transactionNodeId(), "java:/Shop");
        server.commits.clear();
        server.leaveUnfinished("later", "");
        assertThat(points().pauseStatus(pause.id()).drained()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseWaitsForANodeThatCannotTell(boolean onOwner) {
        FakeTransactionLog server = runServer(onOwner);
        server.unreadable = true;
        server.leaveUnfinished("first", "");

        DeliveryPause pause = points().pause(EndpointNames.ALL, Duration.ofMinutes(1));

        assertThat(pause.drained()).isFalse();
        assertThat(pause.waitingFor()).contains(server.transactionNodeId(), "unknown");
        server.unreadable = false;
        assertThat(points().pauseStatus(pause.id()).waitingFor()).contains("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdministratorCannotContradictTheTransactionManager(boolean onOwner) {
        FakeTransactionLog server = runServer(onOwner);
        byte[] globalId = ("u".repeat(28) + server.transactionNodeId()).getBytes(StandardCharsets.UTF_8);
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
        FakeTransactionLog server = runServer(false);
        ReplayLogs.enable(other().administration());
        createQueue("q");
        points().create(RestorePointRequest.named("p"));
        Recoveries recoveries = other().broker().replay().recoveries(Caller.management(VPN));
        server.leaveUnfinished("first", "q");
        createQueue("theirs");
        server.leaveUnfinished("unrelated", "theirs");

        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS))
                .id();

        assertThat(recoveries.get(id).reason()).contains("first", "java:/Shop").doesNotContain("unrelated");
        assertThatThrownBy(() -> recoveries.redo(id, RecoveryOptions.DROP_SENDS))
                .hasMessageContaining("stopping");
        server.commits.clear();
        server.leaveUnfinished("later", "");
        assertThat(recoveries.get(id).state()).isEqualTo(RecoveryState.STOPPED);
    }

    @Test
    void aPauseIgnoresOnlyTheCommitsOfOtherEndpoints() {
        List.of("ours", "theirs").forEach(this::createQueue);
        FakeTransactionLog server = runServer(false);
        List.of("ours", "theirs", "deleted", "").forEach(source -> server.leaveUnfinished("<" + source + ">", source));

        DeliveryPause pause = points().pause(EndpointNames.ofQueues("ours"), Duration.ofMinutes(1));

        assertThat(pause.waitingFor()).contains("<ours>", "<deleted>", "<>").doesNotContain("theirs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseWaitsForACrashedNodeUntilItHasFinished(boolean onOwner) {
        InMemoryCluster.Node node = onOwner ? cluster.owner(VPN) : other();
        FakeTransactionLog server = runServer(onOwner);
        server.leaveUnfinished("first", "");
        node.kill();

        assertThat(pauseAtOwner(VPN).drained()).isFalse();
        node.restart();
        assertThat(pauseAtOwner(VPN).waitingFor())
                .as("before its adapter has started")
                .contains(node.name(), "absent");
        server.attachTo(node.broker());
        assertThat(pauseAtOwner(VPN).waitingFor()).contains("first");
        server.commits.clear();
        assertThat(pauseAtOwner(VPN).drained()).isTrue();
    }

    @Test
    void aRemovedNodeHoldsUpOnlyItsVpnAndOnlyUntilItIsForgotten() {
        String name = other().name();
        ServerCommits.Registry owner =
                ServerCommits.Registry.of(cluster.owner(VPN).broker());
        runServer(false).leaveUnfinished("first", "");
        assertThatThrownBy(() -> owner.forget(name)).hasMessageContaining("it is running");
        stopOther();
        cluster.owner(VPN).broker().createVpn(VpnName.of("second"), VpnSettings.DEFAULTS);

        assertThat(pauseAtOwner("second").drained()).isTrue();
        assertThat(pauseAtOwner(VPN).waitingFor()).contains("reprise nodes forget " + name);
        assertThatThrownBy(() -> owner.forget("typo")).hasMessageContaining("awaited: " + name);
        owner.forget(name);
        assertThat(pauseAtOwner(VPN).drained()).isTrue();
    }

    @Test
    void aNodeThatStoppedAfterItsLastCommitIsNotAwaited() {
        FakeTransactionLog server = runServer(false);
        server.leaveUnfinished("first", "");
        server.commits.clear();

        stopOther();

        assertThat(pauseAtOwner(VPN).drained()).isTrue();
    }

    @Test
    void aPauseWaitsWhileAbsentNodesCannotBeListed() {
        cluster.catalog().xaServers().unavailable = true;

        assertThat(pauseAtOwner(VPN).waitingFor()).contains("absent nodes are unknown");
    }

    private void stopOther() {
        other().stop();
        InMemoryCluster.soon().until(() -> cluster.owner(VPN).peers().members().size() == 1);
    }

    private DeliveryPause pauseAtOwner(String vpn) {
        return cluster.owner(vpn)
                .broker()
                .replay()
                .restorePoints(Caller.management(vpn))
                .pause(EndpointNames.ALL, Duration.ofMinutes(1));
    }

    private void createQueue(String name) {
        other().administration().createEndpoint(EndpointKind.QUEUE, name, TestVpn.queue(), TestVpn.filters(name));
    }

    private FakeTransactionLog runServer(boolean onOwner) {
        InMemoryCluster.Node node = onOwner ? cluster.owner(VPN) : other();
        return new FakeTransactionLog(node.name()).attachTo(node.broker());
    }

    private InMemoryCluster.Node other() {
        return cluster.node(cluster.node(0).owns(VPN) ? 1 : 0);
    }

    private RestorePoints points() {
        return other().broker().replay().restorePoints(Caller.management(VPN));
    }
}
