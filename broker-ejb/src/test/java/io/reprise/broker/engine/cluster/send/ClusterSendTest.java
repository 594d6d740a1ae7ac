package io.reprise.broker.engine.cluster.send;

import static io.reprise.broker.engine.cluster.ClusterSteps.alarms;
import static io.reprise.broker.engine.cluster.ClusterSteps.assertRejected;
import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.inBackground;
import static io.reprise.broker.engine.cluster.ClusterSteps.text;
import static io.reprise.broker.engine.cluster.ClusterSteps.texts;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static io.reprise.broker.engine.cluster.ClusterSteps.xid;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.InMemoryCluster.Node;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterSendTest {
    private final InMemoryCluster cluster =
            InMemoryCluster.start(2, settings -> settings.withCheckpointInterval(Duration.ofHours(1)));
    private final Node owner = cluster.node(0);
    private final Node other = cluster.node(1);
    private final VpnSpi vpn = other.vpn();

    @BeforeEach
    void queue() {
        createQueue(other.administration(), "q", "t");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void sendsLargeBodiesInPiecesAndKeepsTheOrder() {
        String large = "0123456789".repeat(100_000);
        Publisher publisher = new QueuedPublisher(vpn, ForkJoinPool.commonPool());

        Stream.of("a", large, "b")
                .map(text -> publisher.submit(unit(text)))
                .toList()
                .forEach(sent -> sent.await().orThrow());

        assertThat(texts(cluster, "q")).containsExactly("a", large, "b");
        assertThat(owner.port().largestFrameBytes()).isBetween(256 * 1024, 257 * 1024);
    }

    @Test
    void theOwnerChecksTheCallersAccess() {
        VpnSpi client = other.broker().vpn(Broker.DEFAULT_VPN, ClientIdentity.inServer("alice"));
        client.commit(unit("allowed")).orThrow();

        owner.administration().changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.ENABLED, false), -1);

        assertRejected(client.commit(unit("refused")), ErrorCode.VPN_DOWN);
        assertThatThrownBy(
                        () -> client.requirePublish(unit("refused").publishes().get(0)))
                .hasMessageContaining("is disabled");
        assertThatThrownBy(() -> other.broker().vpn(Broker.DEFAULT_VPN, ClientIdentity.DEFAULT))
                .hasMessageContaining("is disabled");
        assertThat(texts(cluster, "q")).containsExactly("allowed");
    }

    @Test
    void noSendFailsOrIsReorderedDuringARollingRestart() {
        Node sender = cluster.add("node2", "node2");
        cluster.awaitReady();
        VpnSpi held = sender.vpn();
        List<PendingOutcome> sent = new ArrayList<>();

        CompletableFuture<Boolean> restarts = inBackground(() -> {
            owner.restart();
            other.restart();
            return true;
        });
        while (!restarts.isDone()) {
            sent.add(held.submit(unit(Integer.toString(sent.size()))));
            sent.get(Math.max(0, sent.size() - 50)).await();
        }

        restarts.join();
        assertThat(sent).extracting(PendingOutcome::await).hasOnlyElementsOfType(Stored.class);
        assertThat(texts(cluster, "q"))
                .isEqualTo(IntStream.range(0, sent.size())
                        .mapToObj(Integer::toString)
                        .toList());
    }

    @Test
    void anUnansweredSendHasAnUnknownOutcomeAndALaterOneWaitsForTheNextOwner() {
        other.port().hold();
        PendingOutcome unanswered = vpn.submit(unit("sent"));
        soon().until(() -> texts(cluster, "q").contains("sent"));

        owner.freeze();

        assertThat(unanswered.await()).isInstanceOf(Unknown.class);
        vpn.commit(unit("waited")).orThrow();
        assertThat(other.owns(Broker.DEFAULT_VPN)).isTrue();
        assertThat(texts(cluster, "q")).containsExactly("sent", "waited");
    }

    @Test
    void aSenderWaitsForCreditButASettlementDoesNot() {
        vpn.prepare(xid("node1", 1), unit("prepared")).orThrow();
        other.port().hold();
        PendingOutcome large = vpn.submit(WorkUnit.publishing(
                Message.to(TopicName.of("none")).bytes(new byte[8 << 20]).build()));
        Thread sender = new Thread(() -> vpn.commit(unit("blocked")));

        sender.start();
        soon().until(() -> sender.getState() == Thread.State.TIMED_WAITING);
        CompletableFuture<CommitOutcome> decision = inBackground(() -> vpn.commitPrepared(xid("node1", 1)));

        soon().until(() -> texts(cluster, "q").equals(List.of("prepared")));
        other.port().release();
        large.await().orThrow();
        decision.join().orThrow();
        soon().until(() -> texts(cluster, "q").equals(List.of("prepared", "blocked")));
    }

    @Test
    void aNodeThatCannotReachALiveOwnerIsNotReadyAndDoesNotTakeOver() {
        other.cut();

        soon().until(() -> !alarms(other, AlarmCode.OWNER_UNREACHABLE).isEmpty());
        assertThat(other.broker().health())
                .contains(new HealthCheck(
                        "committer.default",
                        false,
                        "VPN 'default' is not available: its owner 'node0' is not in this node's cluster view",
                        Set.of("default")));
        PendingOutcome waiting = vpn.submit(unit("waited"));
        other.heal();
        waiting.await().orThrow();
        assertThat(owner.owns(Broker.DEFAULT_VPN)).isTrue();
        soon().until(() -> alarms(other, AlarmCode.OWNER_UNREACHABLE).isEmpty());
    }

    @Test
    void aPreparedBranchSurvivesATakeoverAndADeadNodesBranchIsReported() {
        vpn.prepare(xid("node1", 1), unit("survivor")).orThrow();
        owner.vpn().prepare(xid("node0", 2), unit("orphan")).orThrow();

        owner.kill();

        assertThat(vpn.preparedBranches()).containsExactlyInAnyOrder(xid("node1", 1), xid("node0", 2));
        assertThat(other.administration().transactions().list())
                .extracting(TransactionView::node)
                .containsExactlyInAnyOrder("node0", "node1");
        soon().untilAsserted(() -> assertThat(alarms(other, AlarmCode.BRANCH_ORPHANED))
                .singleElement()
                .asString()
                .matches("node0: branches in doubt: 1; the oldest was prepared \\d+ s ago"));
        vpn.commitPrepared(xid("node1", 1)).orThrow();
        other.administration().transactions().rollback(xid("node0", 2));
        soon().until(() -> alarms(other, AlarmCode.BRANCH_ORPHANED).isEmpty());
        owner.restart();
        assertRejected(owner.vpn().commitPrepared(xid("node0", 2)), ErrorCode.XA_HEURISTIC_ROLLBACK);
        owner.vpn().forgetHeuristic(xid("node0", 2)).orThrow();
        assertThat(owner.vpn().preparedBranches()).isEmpty();
        assertThat(texts(cluster, "q")).containsExactly("survivor");
        assertThat(alarms(other, AlarmCode.COMMITS_LOST)).isEmpty();
    }

    @Test
    void aCommitWhoseAnswerIsLostIsConfirmedByTheNextOwner() {
        vpn.prepare(xid("node1", 1), unit("once")).orThrow();
        other.port().hold();
        CompletableFuture<CommitOutcome> decision = inBackground(() -> vpn.commitPrepared(xid("node1", 1)));
        soon().until(() -> texts(cluster, "q").contains("once"));

        owner.kill();

        assertThat(decision.join()).isInstanceOf(Stored.class);
        assertThat(texts(cluster, "q")).containsExactly("once");
    }

    @Test
    void anyNodeCreatesAndDeletesVpns() {
        for (Node node : List.of(owner, other)) {
            node.broker().createVpn(VpnName.of("orders"), VpnSettings.DEFAULTS);
            List<VpnSpi> held =
                    List.of(owner.broker().vpn("orders"), other.broker().vpn("orders"));
            held.forEach(each -> each.commit(unit("x")).orThrow());
            CompletableFuture<BrokerException> ended = new CompletableFuture<>();
            owner.broker().shared(VpnEndListeners.class, VpnEndListeners::new).add("orders", ended::complete);

            node.broker().deleteVpn("orders", -1);

            held.forEach(each -> assertRejected(each.commit(unit("x")), ErrorCode.NOT_FOUND));
            assertThat(ended.join()).hasMessageContaining("was deleted");
            assertThatThrownBy(() -> other.broker().vpn("orders")).hasMessage("VPN 'orders' does not exist");
        }
    }

    @Test
    void storedVpnNamesIncludeAVpnThatNoNodeHasOpenedYet() {
        cluster.catalog().createVpn(VpnName.of("new"), VpnSettings.DEFAULTS);

        assertThat(other.broker().storedVpnNames()).containsExactly("default", "new");
    }

    @Test
    void aCommitThatTheDatabaseLostRaisesAnAlarm() {
        vpn.commit(unit("lost")).orThrow();

        cluster.catalog().store(Broker.DEFAULT_VPN).loseLastEntry();
        owner.kill();

        soon().untilAsserted(() -> assertThat(alarms(other, AlarmCode.COMMITS_LOST))
                .singleElement()
                .asString()
                .matches(": this node saw commit (\\d+) in epoch \\d+, but epoch \\d+ opened at commit \\1"));
    }

    @Test
    void aSendEndsAfterThePublishTimeout() {
        try (InMemoryCluster impatient = InMemoryCluster.start(
                2,
                settings -> settings.build().node().equals("node0")
                        ? settings
                        : settings.withPublishTimeout(Duration.ofMillis(50)))) {
            Node node = impatient.node(1);

            node.cut();

            assertRejected(node.vpn().commit(unit("never sent")), ErrorCode.VPN_STARTING);
            assertThatThrownBy(() -> node.vpn().preparedBranches())
                    .hasMessageContaining("VPN 'default' is not available");
        }
    }
}
