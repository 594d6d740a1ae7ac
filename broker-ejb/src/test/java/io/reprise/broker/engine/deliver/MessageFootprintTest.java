package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures heap per message by adding up the objects that the VPN's state and its dispatchers keep. Unlike heap usage, this sum
 * does not depend on the garbage collector.
 */
class MessageFootprintTest {
    private static final int MESSAGES = 5_000;
    private static final int OBJECT_BYTES = 32;

    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aDelayedMessageCostsAtMost32BytesBeforeAndAfterARestart() {
        broker.createQueue("q", "q");
        Random random = new Random(Seeds.seed());
        long empty = footprint();

        publish(() -> Message.to(TopicName.of("q"))
                .deliveryTimeMillis(broker.clock.millis() + 1 + random.nextInt(86_400_000)));

        assertThat(footprint() - empty).isLessThan(32L * MESSAGES);
        broker = broker.restarted();
        assertThat(broker.queueStatistics("q").delayedMsgCount()).isEqualTo(MESSAGES);
        assertThat(footprint() - empty).isLessThan(32L * MESSAGES);
    }

    @Test
    void failedAndDeadMessagesCostAtMost32Bytes() {
        broker.createQueue("q", TestVpn.queue().with(EndpointAttributes.MAX_REDELIVERY, 2L), "q");
        publish(() -> Message.to(TopicName.of("q")));
        long plain = footprint();

        try (ConsumerSession session = broker.consume("q")) {
            IntStream.range(0, MESSAGES).forEach(i -> TestVpn.next(session));
        }
        assertThat(footprint() - plain).isLessThan(32L * MESSAGES);

        assertThat(broker.administration.messages(EndpointKind.QUEUE, "q").deadLetter(""))
                .isEqualTo(MESSAGES);
        assertThat(footprint() - plain).isLessThan(32L * MESSAGES);
    }

    @Test
    void deadLettersWithDistantIdsCostAtMost64Bytes() {
        int letters = 500;
        broker.createQueue("q");
        broker.createQueue("busy", TestVpn.queue().with(EndpointAttributes.DEAD_MSG_QUEUE, "q"));
        leaveDeadLetters(10);
        long before = footprint();

        leaveDeadLetters(letters);

        assertThat(broker.spooled("q")).isEqualTo(10 + letters);
        assertThat(footprint() - before).isLessThan(64L * letters);
    }

    private void leaveDeadLetters(int count) {
        EndpointMessages busy = broker.administration.messages(EndpointKind.QUEUE, "busy");
        Message message = ScalingBroker.toQueue("busy", 1).build();
        for (int i = 0; i < count; i++) {
            broker.publish(message).orThrow();
            busy.deadLetter("");
            WorkUnit others = new WorkUnit();
            Collections.nCopies(ScalingBroker.CONSUMED_PER_SURVIVOR, message).forEach(others::publish);
            broker.vpn.commit(others).orThrow();
            busy.delete("");
        }
    }

    @Test
    void failedDeliveriesAreForgottenAlthoughNoDeliveryFollows() {
        broker.createQueue("q", "q");
        try (ConsumerSession session = broker.consume("q")) {
            broker.vpn.fail(broker.publishAndReceive(session, "q", "m")).await().orThrow();
        }

        await().atMost(TestVpn.SOON).until(() -> {
            System.gc();
            broker.backgroundTasks.runAll();
            return broker.core().dispatch().tokens().size() == 0;
        });
    }

    @ParameterizedTest
    @CsvSource({"JMSXGroupID, 24", "symbol, 32", "JMS_Reprise_DuplicateId, 32", "JMS_Reprise_ScheduleKey, 32"})
    void aKeyHasABoundedCost(String property, long maxBytes) {
        broker.createQueue(
                "q", EndpointSettings.standard(EndpointKind.QUEUE).with(EndpointAttributes.LAST_VALUE_KEY, "symbol"));
        long dueMillis = property.equals(KeyProperties.SCHEDULE_KEY) ? broker.clock.millis() + 86_400_000 : 0;
        long empty = footprint();
        publish(() -> Message.to(TopicName.queueTopic("q")).deliveryTimeMillis(dueMillis));
        long withoutKeys = footprint();

        publish(() -> Message.to(TopicName.queueTopic("q"))
                .deliveryTimeMillis(dueMillis)
                .property(property, UUID.randomUUID().toString()));

        assertThat(footprint() - withoutKeys - (withoutKeys - empty)).isLessThan(maxBytes * MESSAGES);
    }

    private void publish(Supplier<MessageBuilder> messages) {
        for (int sent = 0; sent < MESSAGES; sent += 500) {
            WorkUnit unit = new WorkUnit();
            for (int i = 0; i < 500; i++) {
                unit.publish(messages.get().build());
            }
            broker.vpn.commit(unit).orThrow();
        }
    }

    private long footprint() {
        broker.awaitCommitter();
        broker.backgroundTasks.runCheckpoint();
        EndpointDispatch dispatch = broker.core().dispatch().endpoint(broker.endpointId("q"));
        return broker.core()
                .callOnCommitter(state ->
                        bytes(Arrays.asList(state, dispatch), Collections.newSetFromMap(new IdentityHashMap<>())));
    }

    /** Leaves out the {@link EntryIndex}, whose size depends on how operations happened to be grouped into commits. */
    private static long bytes(@Nullable Object object, Set<Object> seen) {
        if (object == null
                || object instanceof DispatchContext
                || object instanceof ConsumerFlow
                || object instanceof EntryIndex
                || !seen.add(object)) {
            return 0;
        }
        if (object instanceof byte[] array) {
            return OBJECT_BYTES + array.length;
        }
        long own = OBJECT_BYTES + (object.getClass().isArray() ? 8L * Array.getLength(object) : 0);
        return own + children(object).mapToLong(child -> bytes(child, seen)).sum();
    }

    private static Stream<?> children(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.stream(array);
        }
        if (object instanceof Collection<?> collection) {
            return collection.stream();
        }
        if (object instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        }
        Class<?> type = object.getClass();
        return type.isHidden() || !type.getName().startsWith("io.reprise")
                ? Stream.empty()
                : Arrays.stream(type.getDeclaredFields())
                        .filter(field -> !field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers()))
                        .map(field -> value(field, object));
    }

    private static Object value(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
