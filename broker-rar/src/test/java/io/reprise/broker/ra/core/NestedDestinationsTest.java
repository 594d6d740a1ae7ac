package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.RepriseQueue;
import io.reprise.broker.ra.jms.message.NestedTemporaries;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQDestination;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.apache.activemq.artemis.reader.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests destinations inside an ObjectMessage, between core clients and clients inside the server. */
final class NestedDestinationsTest extends CoreFixture {
    private record Command(Object before, Destination replyTo, Object after) implements Serializable {}

    private record Constant(String value) implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return value;
        }
    }

    /** Breaks the rule that {@code writeObject} writes the fields first, so only this class can read its data. */
    private static final class Irregular implements Serializable {
        private static final long serialVersionUID = 1L;

        private long number = 7;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.writeByte((int) number);
        }

        private void readObject(ObjectInputStream in) throws IOException {
            number = in.readByte();
        }
    }

    private JMSContext client(String name) {
        return name.equals("local") ? local() : contextOf(name);
    }

    private static void send(JMSContext sender, String queue, Serializable body) {
        sender.createProducer().send(sender.createQueue(queue), body);
    }

    private static Message receive(JMSContext receiver, String queue) {
        try (JMSConsumer consumer = receiver.createConsumer(receiver.createQueue(queue))) {
            return consumer.receive(WAIT_MILLIS);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "alice, local, bob",
        "alice, bob, local",
        "alice, bob, carol",
        "alice, bob, alice",
        "local, alice, bob",
        "local, alice, local"
    })
    void temporaryDestinationsReachTheirCreatorAlsoAfterForwarding(String creator, String forwarder, String worker)
            throws JMSException {
        createQueue("work", Map.of());
        JMSContext requester = client(creator);
        JMSContext dispatcher = client(forwarder);
        JMSContext replier = client(worker);
        for (Destination replyTo : List.of(requester.createTemporaryQueue(), requester.createTemporaryTopic())) {
            JMSConsumer replies = requester.createConsumer(replyTo);
            send(requester, "orders", new Command("a", replyTo, "b"));

            Message first = receive(dispatcher, "orders");
            dispatcher.createProducer().send(first.getBody(Command.class).replyTo(), "accepted");
            dispatcher.createProducer().send(dispatcher.createQueue("work"), first);
            Message second = receive(replier, "work");
            replier.createProducer().send(second.getBody(Command.class).replyTo(), "done");

            assertThat(List.of(text(replies), text(replies))).containsExactly("accepted", "done");
            assertThat(Collections.list((java.util.Enumeration<?>) second.getPropertyNames()))
                    .noneMatch(name -> name.toString().contains("Temporary"));
        }
    }

    /** A node of release 1.5 sends them as properties. Artemis's client refuses to copy one that it lists, because a UUID has hyphens. */
    @Test
    void artemissClientListsNoEntryOfANestedDestination() {
        CoreMessage received = new CoreMessage(1, 256);
        NestedTemporaries nested = NestedTemporaries.find(UUID.randomUUID().toString(), address -> TopicName.of("t"));
        nested.entries().forEach(received::putStringProperty);

        assertThat(received.getPropertyNames()).hasSize(1);
        assertThat(MessageUtil.getPropertyNames(received)).containsExactly("JMSXDeliveryCount");
    }

    @Test
    void aCoreClientGetsItsOwnClassesAndEverythingAroundThemUnchanged() throws JMSException {
        JMSContext sender = local();
        Queue queue = sender.createQueue("orders");
        List<Object> values = List.of(
                new TreeMap<>(Map.of("a", new BigDecimal("1.5"))),
                new ConcurrentHashMap<>(Map.of(TimeUnit.DAYS, LocalDate.of(2026, 1, 2))),
                String.class,
                new long[][] {{1}, {2, 3}},
                "é".repeat(40_000));
        Object proxy = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Supplier.class}, new Constant("proxy"));
        Object[] after = {values, queue, sender.createTopic("x".repeat(200)), new BigDecimal("2.5"), proxy, proxy};
        send(sender, "orders", new Command(values, queue, after));

        Command command = receive(context(), "orders").getBody(Command.class);

        Object[] rest = (Object[]) command.after();
        assertThat(((List<?>) command.before()).toArray()).isEqualTo(values.toArray());
        assertThat(command.replyTo())
                .isInstanceOf(ActiveMQQueue.class)
                .isEqualTo(orders)
                .isSameAs(rest[1]);
        assertThat(((Queue) command.replyTo()).getQueueName()).isEqualTo("orders");
        assertThat(rest[0]).isSameAs(command.before());
        assertThat(((ActiveMQDestination) rest[2]).getName()).isEqualTo("x".repeat(200));
        assertThat(rest[3]).isEqualTo(new BigDecimal("2.5"));
        assertThat(((Supplier<?>) rest[5]).get()).isEqualTo("proxy");
    }

    @Test
    void aBodyThatOnlyItsClassesCanReadArrivesAsItWasSent() throws JMSException {
        JMSContext sender = local();
        send(sender, "orders", new Command(new Irregular(), sender.createQueue("orders"), "b"));

        Command command = receive(context(), "orders").getBody(Command.class);

        assertThat(command.replyTo()).isInstanceOf(RepriseQueue.class);
        assertThat(((Irregular) command.before()).number).isEqualTo(7);
    }

    @Test
    void aTruncatedOrVeryDeepBodyIsStillDelivered() throws JMSException {
        byte[] truncated = ("\u00ac\u00ed\0\5sr\0\177" + RepriseQueue.class.getName()).getBytes(ISO_8859_1);
        broker.vpn()
                .commit(WorkUnit.publishing(io.reprise.broker.model.message.Message.to(TopicName.queueTopic("orders"))
                        .body(BodyKind.OBJECT, truncated)
                        .build()))
                .orThrow();
        Command deep = new Command("a", new RepriseQueue("orders"), "b");
        for (int i = 0; i < 310; i++) {
            deep = new Command(deep, deep.replyTo(), "b");
        }
        send(local(), "orders", deep);

        JMSContext receiver = context();
        JMSConsumer consumer = receiver.createConsumer(orders);

        assertThat(consumer.receive(WAIT_MILLIS)).isInstanceOf(ObjectMessage.class);
        assertThat(consumer.receive(WAIT_MILLIS).getBody(Command.class).replyTo())
                .isInstanceOf(RepriseQueue.class);
    }
}
