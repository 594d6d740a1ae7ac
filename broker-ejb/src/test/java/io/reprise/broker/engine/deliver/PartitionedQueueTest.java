package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests partitioned queues, which deliver the messages of each key one after another [ADR 0010]. */
class PartitionedQueueTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private static EndpointSettings partitioned(long count) {
        return queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.PARTITION_COUNT, count);
    }

    private static MessageBuilder messageWithKey(String key, String text) {
        return Message.to(TopicName.of("q")).property("JMSXGroupID", key).text(text);
    }

    private void publish(String key, String... texts) {
        for (String text : texts) {
            broker.publish(messageWithKey(key, text).build());
        }
    }

    /** As documented: CRC-32C of the key's UTF-8 form, unsigned, modulo the number of partitions. */
    private static int partition(String key, int count) {
        CRC32C crc = new CRC32C();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) (crc.getValue() % count);
    }

    /** Returns one key for each partition. */
    private static List<String> keys(int count) {
        String[] keys = new String[count];
        for (int i = 0, found = 0; found < count; i++) {
            String key = "key-" + i;
            if (keys[partition(key, count)] == null) {
                keys[partition(key, count)] = key;
                found++;
            }
        }
        return List.of(keys);
    }

    private Map<Integer, List<Long>> byPartition() {
        long id = broker.endpointId("q");
        return broker.core().callOnCommitter(state -> {
            Map<Integer, List<Long>> result = new TreeMap<>();
            Objects.requireNonNull(state.endpoint(id))
                    .forEach((lane, msgId) -> result.computeIfAbsent(Lanes.partition(lane), none -> new ArrayList<>())
                            .add(msgId));
            return result;
        });
    }

    @Test
    void aKeyAlwaysHasTheSamePartitionByItsDocumentedHash() {
        broker.createQueue("q", partitioned(7), "q");
        ConsumerSession session = broker.consume("q");
        for (String key : List.of("", "a", "order-4711", "ü\uD83D\uDE00")) {
            publish(key, "m");
            publish(key, "m");

            Map<Integer, List<Long>> partitions = byPartition();
            assertThat(partitions).containsOnlyKeys(partition(key, 7));
            assertThat(partitions.get(partition(key, 7))).hasSize(2);
            broker.drain(session);
        }
    }

    /** Users may rely on the mapping from keys to partitions. */
    @Test
    void theHashNeverChanges() {
        broker.createQueue("q", partitioned(1000), "q");
        publish("123456789", "m");

        assertThat(byPartition()).containsOnlyKeys((int) (0xE3069283L % 1000));
    }

    @Test
    void messagesWithoutAKeyAreSpread() {
        broker.createQueue("q", partitioned(4), "q");
        for (int i = 0; i < 40; i++) {
            broker.publish("q", "m" + i);
        }

        assertThat(byPartition().values())
                .hasSize(4)
                .allSatisfy(ids -> assertThat(ids).hasSize(10));
    }

    @Test
    void oneFlowGetsAllPartitionsInTheOrderOfTheQueue() {
        broker.createQueue("q", partitioned(5), "q");
        for (int i = 0; i < 20; i++) {
            publish("key-" + i, "m" + i);
        }

        List<String> texts = broker.drain(broker.consume("q"));

        assertThat(texts).hasSize(20).startsWith("m0", "m1", "m2").endsWith("m19");
    }

    @Test
    void keyIsNotDeliveredToAnotherSessionWhileAMessageIsUnsettled() {
        broker.createQueue("q", partitioned(2), "q");
        List<String> keys = keys(2);
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession firstConsumer = flow.openSession();
        ConsumerSession secondConsumer = flow.openSession();
        publish(keys.get(0), "a1", "a2");

        Delivery first = next(firstConsumer);
        assertThat(receive(secondConsumer, NOW)).isNull();
        publish(keys.get(1), "b1");
        Delivery otherKey = next(secondConsumer);
        assertThat(text(otherKey)).isEqualTo("b1");
        broker.acknowledge(otherKey);

        broker.acknowledge(first);
        assertThat(nextText(secondConsumer)).isEqualTo("a2");
    }

    @Test
    void waitingSessionIsWokenWhenThePreviousMessageIsAcknowledged() throws Exception {
        broker.createQueue("q", partitioned(1), "q");
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession firstConsumer = flow.openSession();
        publish("k", "a1", "a2");
        Delivery first = next(firstConsumer);
        ConsumerSession secondConsumer = flow.openSession();
        Future<Delivery> waiting = broker.inBackground(() -> next(secondConsumer));
        assertThat(waiting.isDone()).isFalse();

        broker.acknowledge(first);

        assertThat(text(waiting.get(SOON_SECONDS, TimeUnit.SECONDS))).isEqualTo("a2");
    }

    @Test
    void failedMessageIsRedeliveredBeforeLaterMessagesOfItsKey() {
        broker.createQueue("q", partitioned(3), "q");
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession firstConsumer = flow.openSession();
        ConsumerSession secondConsumer = flow.openSession();
        publish("k", "a1", "a2");
        Delivery first = next(firstConsumer);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        firstConsumer.apply(first, DeliveryAction.FAIL);
        gate.awaitReached();

        assertThat(receive(secondConsumer, NOW))
                .as("while it is on its way back")
                .isNull();
        assertThat(receive(firstConsumer, NOW)).isNull();
        gate.open();
        Delivery again = next(secondConsumer);
        assertThat(text(again)).isEqualTo("a1");
        assertThat(again.deliveryCount()).isEqualTo(2);
        assertThat(receive(firstConsumer, NOW)).isNull();
        broker.acknowledge(again);
        assertThat(nextText(firstConsumer)).isEqualTo("a2");
    }

    @Test
    void partitionsAreRebalancedEvenlyWhenFlowsBindAndClose() {
        broker.createQueue("q", partitioned(4), "q");
        List<String> keys = keys(4);
        ConsumerFlow firstFlow = broker.bind("q");
        ConsumerFlow secondFlow = broker.bind("q");
        assertThat(countDeliveriesPerFlow(keys, firstFlow, secondFlow)).containsExactly(2, 2);

        ConsumerFlow thirdFlow = broker.bind("q");
        assertThat(countDeliveriesPerFlow(keys, firstFlow, secondFlow, thirdFlow))
                .containsExactlyInAnyOrder(2, 1, 1);
        firstFlow.close();

        assertThat(countDeliveriesPerFlow(keys, secondFlow, thirdFlow)).containsExactly(2, 2);
    }

    /** Publishes one message per key, and returns how many each flow receives. */
    private List<Integer> countDeliveriesPerFlow(List<String> keys, ConsumerFlow... flows) {
        keys.forEach(key -> publish(key, "m"));
        List<Integer> counts = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (ConsumerFlow flow : flows) {
            ConsumerSession session = flow.openSession();
            int count = 0;
            Delivery delivery = receive(session, NOW);
            while (delivery != null) {
                assertThat(seen.add(delivery.msgId())).isTrue();
                broker.acknowledge(delivery);
                count++;
                delivery = receive(session, NOW);
            }
            counts.add(count);
            session.close();
        }
        assertThat(seen).hasSize(keys.size());
        return counts;
    }

    @Test
    void moreFlowsThanPartitionsLeaveSomeIdle() {
        broker.createQueue("q", partitioned(2), "q");
        List<ConsumerFlow> flows = List.of(broker.bind("q"), broker.bind("q"), broker.bind("q"));

        assertThat(flows.stream().filter(ConsumerFlow::isActive)).hasSize(2);
        assertThat(broker.queueStatistics("q").activeFlows()).isEqualTo(2);
        flows.stream().filter(ConsumerFlow::isActive).findFirst().orElseThrow().close();

        assertThat(flows.stream().filter(ConsumerFlow::isActive)).hasSize(2);
    }

    @Test
    void partitionMovesOnlyAfterItsOldFlowHasSettledItsDeliveries() {
        broker.createQueue("q", partitioned(2), "q");
        List<String> keys = keys(2);
        ConsumerFlow old = broker.bind("q");
        ConsumerSession session = old.openSession();
        keys.forEach(key -> publish(key, key + "/1", key + "/2"));
        List<Delivery> presented = List.of(next(session), next(session), next(session), next(session));
        keys.forEach(key -> publish(key, key + "/3"));

        ConsumerSession joined = broker.consume("q");

        assertThat(receive(joined, NOW)).isNull();
        presented.forEach(broker::acknowledge);
        assertThat(nextText(joined)).endsWith("/3");
        assertThat(nextText(session)).endsWith("/3");
        assertThat(nextText(joined)).isNull();
    }

    @Test
    void higherPrioritiesComeFirstWithinAPartition() {
        broker.createQueue("q", partitioned(3).with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true), "q");
        broker.publish(messageWithKey("k", "low").priority(1).build());
        broker.publish(messageWithKey("k", "high").priority(8).build());

        assertThat(broker.drain(broker.consume("q"))).containsExactly("high", "low");
    }

    @Test
    void partitionsSurviveARestart() {
        broker.createQueue("q", partitioned(3), "q");
        List<String> keys = keys(3);
        keys.forEach(key -> publish(key, key + "/1", key + "/2"));
        Map<Integer, List<Long>> before = byPartition();
        broker.backgroundTasks.runAll();
        broker = broker.restarted();
        assertThat(byPartition()).isEqualTo(before);
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession firstConsumer = flow.openSession();
        ConsumerSession secondConsumer = flow.openSession();

        assertThat(nextText(firstConsumer)).isEqualTo(keys.get(0) + "/1");
        assertThat(nextText(secondConsumer)).isEqualTo(keys.get(1) + "/1");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2, 3})
    void aRetriedDeadLetterJoinsThePartitionOfItsKey(long earlierCount) {
        broker.createQueue("q", partitioned(earlierCount).with(EndpointAttributes.MAX_REDELIVERY, 1L), "q");
        publish(keys(3).get(2), "m");
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();
        broker.change("q", EndpointAttributes.PARTITION_COUNT, 3L);

        broker.administration.messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE").retry("");

        assertThat(byPartition()).containsOnlyKeys(2);
        assertThat(nextText(session)).isEqualTo("m");
    }

    @Test
    void aCopiedMessageJoinsThePartitionOfItsKey() {
        ReplayLogs.enable(broker);
        broker.createQueue("source", "q");
        publish(keys(3).get(2), "m");
        ReplicationGroupMsgId id = next(broker.consume("source")).replicationGroupMsgId();
        broker.createQueue("q", partitioned(3));

        broker.replay().copy(MANAGEMENT, id, EndpointKind.QUEUE, "q");
        broker.administration.messages(EndpointKind.QUEUE, "q").copyFrom("source", id);

        assertThat(byPartition()).containsOnlyKeys(2);
    }

    @Test
    void settingsIncompatibleWithPartitionsAreRejectedByName() {
        assertRefused(
                partitioned(3).with(EndpointAttributes.ACCESS_TYPE, AccessType.EXCLUSIVE), "accessType=exclusive");
        assertRefused(partitioned(3).with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "maxMsgSpoolUsage=0");
        broker.createQueue("q", partitioned(3), "q");
        assertThatThrownBy(() -> broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.EXCLUSIVE))
                .hasMessageContaining("accessType=exclusive");
        BindRequest selecting =
                new BindRequest(EndpointKind.QUEUE, "q", "test", "a = 1", Prefetch.INHERIT, RedeliveryOverride.NONE);
        assertThatThrownBy(() -> broker.bind(selecting))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_SUPPORTED))
                .hasMessageContaining("selector");
    }

    private void assertRefused(EndpointSettings settings, String text) {
        assertThatThrownBy(() -> broker.createQueue("q", settings, "q"))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER))
                .hasMessageContaining("queue 'q' with partitionCount=3")
                .hasMessageContaining(text);
    }

    @Test
    void partitionCountCanChangeOnlyOnAnEmptyQueue() {
        broker.createQueue("q", partitioned(2), "q");
        publish("k", "m");
        assertThatThrownBy(() -> broker.change("q", EndpointAttributes.PARTITION_COUNT, 3L))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_ALLOWED))
                .hasMessageContaining("1 messages on it");
        ConsumerSession session = broker.consume("q");
        broker.drain(session);

        broker.change("q", EndpointAttributes.PARTITION_COUNT, 3L);

        broker.vpn.commit(WorkUnit.publishing(messageWithKey("k", "n").build())).orThrow();
        assertThat(byPartition()).containsOnlyKeys(partition("k", 3));
        assertThat(broker.drain(session)).containsExactly("n");
    }
}
