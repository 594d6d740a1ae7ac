package io.reprise.broker.engine.cluster.management;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkedManagementTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final BrokerSpi broker = cluster.node(1).broker();
    private final AdministrationSpi vpn = cluster.node(1).administration();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aQueryWhoseOwnerDiesIsAnsweredByTheNextOwner() {
        vpn.createEndpoint(QUEUE, "q", EndpointSettings.standard(QUEUE), List.of(TopicFilter.of("t")));
        cluster.node(0)
                .vpn()
                .commit(new WorkUnit().publish(Message.to(TopicName.of("t")).build()))
                .orThrow();
        FutureTask<Long> count = new FutureTask<>(vpn.messages(QUEUE, "q")::count);
        Thread caller = new Thread(count);
        cluster.node(0).port().hold();
        caller.start();
        soon().until(() -> caller.getState() == Thread.State.WAITING);

        cluster.node(0).kill();

        assertThat(count).succeedsWithin(SOON).isEqualTo(1L);
    }

    @Test
    void theOwnerChecksTheCallersAccess() {
        Caller ann = Caller.client("default", new ClientIdentity("ann", "127.0.0.1", false));

        assertThatThrownBy(() -> broker.replay().logs(ann).createReplayLog("all", ReplayLogSettings.DEFAULTS))
                .hasFieldOrPropertyWithValue("code", ErrorCode.ACCESS_DENIED);
        assertThat(vpn.replayLogView()).isEmpty();
    }

    @Test
    void bothNodesApplyTheBootFileAndATakeoverDoesNotRepeatIt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("definitions.json"), """
                {"definitionsVersion": 1, "msgVpns": [
                  {"msgVpnName": "default", "queues": [{"queueName": "q"}, {"queueName": "deleted"}]},
                  {"msgVpnName": "new", "queues": [{"queueName": "q"}]}]}
                """);
        List<InMemoryCluster.Node> nodes = List.of(cluster.node(1), cluster.node(0));

        nodes.forEach(node -> node.engine().applyAtBoot(file, OnConflict.KEEP));

        nodes.forEach(node -> soon().untilAsserted(() ->
                assertThat(node.broker().health()).contains(new HealthCheck("definitions", true, file + ": applied"))));
        List<String> names = List.of("default", "new");
        assertThat(broker.definitions().export(names))
                .isEqualTo(cluster.node(0).broker().definitions().export(names));
        assertThat(broker.administration("new").endpoint(QUEUE, "q")).isPresent();

        vpn.deleteEndpoint(QUEUE, "deleted");
        cluster.node(0).stop();

        assertThat(vpn.endpoints(QUEUE, "", 10))
                .extracting(EndpointView::name)
                .contains("q")
                .doesNotContain("deleted");
    }
}
