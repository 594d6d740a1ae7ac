package io.reprise.broker.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Steps that the cluster's tests share. They use the queue {@code q}, which subscribes to the topic {@code t}. */
public final class ClusterSteps {
    private ClusterSteps() {}

    public static void createQueue(AdministrationSpi vpn, String name, String topic) {
        vpn.createEndpoint(
                EndpointKind.QUEUE,
                name,
                EndpointSettings.clientCreated(EndpointKind.QUEUE),
                List.of(TopicFilter.of(topic)));
    }

    public static WorkUnit unit(String text) {
        return WorkUnit.publishing(Message.to(TopicName.of("t")).text(text).build());
    }

    public static String text(StoredMessage stored) {
        return new String(stored.message().body(), StandardCharsets.UTF_8);
    }

    public static List<String> texts(InMemoryCluster cluster, String queue) {
        Browse browse = cluster.owner(Broker.DEFAULT_VPN).browse(EndpointKind.QUEUE, queue, "");
        List<String> texts = new ArrayList<>();
        for (StoredMessage next = browse.next(); next != null; next = browse.next()) {
            texts.add(text(next));
        }
        return texts;
    }

    /** Returns an XA branch id in WildFly's format. */
    public static BranchId xid(String node, long number) {
        byte[] name = node.getBytes(StandardCharsets.UTF_8);
        return new BranchId(
                131077,
                ByteBuffer.allocate(28 + name.length)
                        .putLong(number)
                        .put(28, name)
                        .array(),
                new byte[] {1});
    }

    public static List<String> alarms(InMemoryCluster.Node node, AlarmCode code) {
        Alarms alarms = node.broker().shared(Alarms.class, Alarms::new);
        return alarms.list(Broker.DEFAULT_VPN).stream()
                .filter(alarm -> alarm.code() == code && alarms.isActive(code, Broker.DEFAULT_VPN, alarm.subject()))
                .map(alarm -> alarm.subject() + ": " + alarm.detail())
                .toList();
    }

    public static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, "cluster-client");
            thread.setDaemon(true);
            thread.start();
        });
    }

    public static void assertRejected(CommitOutcome outcome, ErrorCode code) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected ->
                                assertThat(rejected.code()).as(rejected.text()).isEqualTo(code));
    }
}
