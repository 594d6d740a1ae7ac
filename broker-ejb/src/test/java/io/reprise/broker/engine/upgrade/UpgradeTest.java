package io.reprise.broker.engine.upgrade;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.cluster.management.RemoteApplications;
import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.InMemoryCluster.Node;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UpgradeTest {

    private static final UpgradeSpi.Release OLD = new UpgradeSpi.Release(new BuildInfo("0.9", "unknown"), 6);

    private final InMemoryCluster cluster = InMemoryCluster.startAt(FormatLevel.SIX, 2);
    private final UpgradeSpi upgrade = UpgradeSpi.of(cluster.node(1).broker());

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void finalizingRaisesTheLevelAndClearsTheAlarmOnEveryNode() {
        soon().until(() -> hasAlarm(cluster.node(0)) && hasAlarm(cluster.node(1)));
        assertThat(cluster.node(1).broker().cluster().remoteAlarms().get("node0"))
                .hasSize(1);

        assertThat(upgrade.finalizeUpgrade()).isEqualTo(FormatLevel.SIX);

        assertThat(upgrade.level()).isEqualTo(FormatLevel.LATEST);
        soon().until(() -> !hasAlarm(cluster.node(0)) && !hasAlarm(cluster.node(1)));
        assertThat(upgrade.finalizeUpgrade()).isEqualTo(FormatLevel.LATEST);
    }

    @Test
    void finalizingWaitsForTheHandshakeWithANewMember() throws Exception {
        assertThat(callDuringAHandshake(upgrade::finalizeUpgrade)).isEqualTo(FormatLevel.SIX);
        assertThat(upgrade.level()).isEqualTo(FormatLevel.LATEST);
    }

    @Test
    void aNewMemberIsAskedForItsApplications() throws Exception {
        RemoteApplications others = new RemoteApplications(cluster.node(1).peers());

        assertThat(callDuringAHandshake(() -> others.ask(NodeApplications.Request.LIST)))
                .containsKey("new");
    }

    private <T> T callDuringAHandshake(Callable<T> call) throws Exception {
        cluster.node(1).port().hold();
        cluster.add("new", "new");
        soon().until(() -> cluster.node(0).peers().members().size() == 3);
        cluster.node(1).port().awaitDelivered();

        FutureTask<T> task = new FutureTask<>(call);
        Thread caller = new Thread(task);
        caller.start();
        soon().until(() -> task.isDone() || caller.getState() == Thread.State.TIMED_WAITING);
        cluster.node(1).port().release();

        return task.get();
    }

    @Test
    void anOlderMemberIsNamedAndNothingChanges() {
        addOldNode();

        assertThat(upgrade.releases()).containsEntry("old", OLD).containsEntry("node0", UpgradeSpi.Release.CURRENT);
        assertThatThrownBy(upgrade::finalizeUpgrade)
                .hasMessage(
                        "Cannot finalize the upgrade: node 'old' runs version 0.9, which supports at most format level 6");
        assertThat(cluster.catalog().levels().excludesOlderBrokers()).isFalse();
    }

    @Test
    void anOwnerOutsideTheViewIsNamed() {
        cluster.node(0).cut();
        cluster.node(1).port().awaitDelivered();

        assertThatThrownBy(upgrade::finalizeUpgrade).hasMessageContaining("node 'node0' is unreachable");
    }

    @Test
    void anOlderNodeThatJoinsMeanwhileDelaysTheLevelUntilItStops() {
        cluster.catalog().levels().afterExclusion(this::addOldNode);

        assertThatThrownBy(upgrade::finalizeUpgrade).hasMessageContainingAll("Finalizing has begun", "node 'old'");
        assertThat(upgrade.level()).isEqualTo(FormatLevel.SIX);

        cluster.node(2).stop();
        soon().until(() -> upgrade.level() == FormatLevel.LATEST);
    }

    @Test
    void anOlderNodeIsRefusedAfterwardsWithTheReason() {
        upgrade.finalizeUpgrade();

        Node old = cluster.add("old", "old", OLD);

        soon().untilAsserted(() -> assertThat(old.broker().health())
                .anyMatch(check ->
                        !check.up() && check.detail().contains("has been finalized, but node 'old' runs version 0.9")));
        assertThat(upgrade.releases()).containsOnlyKeys("node0", "node1");
    }

    @Test
    void theCommitterRefusesARowOfTheNewLevelAndGoesOn() {
        @SinceLevel(7)
        record NewRow() {}
        VpnCore core =
                Objects.requireNonNull(EngineInternals.core(cluster.node(0).engine(), Broker.DEFAULT_VPN));
        ConfigurationPlan plan = new ConfigurationPlan(List.of(), writes -> writes.insert(new NewRow()), () -> {});

        assertThatThrownBy(() -> core.configure(state -> plan).await().orThrow())
                .hasMessageContainingAll("NewRow needs format level 7", "reprise upgrade finalize");
        core.configure(state -> ConfigurationPlan.NOTHING).await().orThrow();
    }

    private void addOldNode() {
        cluster.add("old", "old", OLD);
        cluster.awaitReady();
    }

    private static boolean hasAlarm(Node node) {
        return node.broker()
                .shared(Alarms.class, Alarms::new)
                .isActive(AlarmCode.UPGRADE_UNFINISHED, Broker.DEFAULT_VPN, "");
    }
}
