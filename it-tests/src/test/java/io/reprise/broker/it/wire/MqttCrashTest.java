package io.reprise.broker.it.wire;

import static io.reprise.broker.model.testing.MqttPeer.DUP;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static io.reprise.broker.model.testing.MqttPeer.PUBCOMP;
import static io.reprise.broker.model.testing.MqttPeer.PUBREC;
import static io.reprise.broker.model.testing.MqttPeer.PUBREL;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a broker process while QoS 2 exchanges are paused at every step, and while others run at full speed. */
@Tag("system")
class MqttCrashTest {
    private static final int KILLS = 2;
    private static final int RUNNING = 8;

    /** The steps of one message, as its two clients take them. A reply that was not read before a kill is lost. */
    private enum Step {
        SEND_PUBLISH,
        AWAIT_PUBREC,
        ACCEPT_PUBREC,
        SEND_PUBREL,
        READ_PUBCOMP,
        READ_PUBLISH,
        SEND_PUBREC,
        READ_PUBREL,
        SEND_PUBCOMP
    }

    @Test
    void everyMessageIsDeliveredExactlyOnce() throws Exception {
        TestSchema schema = TestSchema.create();
        List<Exchange> all = IntStream.range(0, Step.values().length + RUNNING)
                .mapToObj(Exchange::new)
                .toList();
        List<Exchange> running = all.subList(Step.values().length, all.size());

        for (int life = 0; life <= KILLS; life++) {
            List<CompletableFuture<Void>> threads = new ArrayList<>();
            try (JavaProcess broker = JavaProcess.start(
                    List.of(), BrokerProcess.class, List.of(schema.jdbcUrl(), schema.user(), schema.password()))) {
                int port = Integer.parseInt(broker.awaitLine("port "));
                for (Exchange exchange : all) {
                    exchange.resume(port, life == 0);
                    exchange.verify();
                }
                CountDownLatch busy = new CountDownLatch(RUNNING * 30);
                running.forEach(exchange -> threads.add(CompletableFuture.runAsync(
                        () -> exchange.runUntilKilled(busy), task -> new Thread(task).start())));
                assertThat(busy.await(1, TimeUnit.MINUTES)).isTrue();
                for (Step step : Step.values()) {
                    all.get(step.ordinal()).runThrough(step);
                }
            }
            threads.forEach(CompletableFuture::join);
            for (Exchange exchange : all) {
                exchange.close();
            }
        }
    }

    /** A publisher and a subscriber that keep the state which MQTT requires of clients. The publisher always uses packet id 1. */
    @SuppressWarnings("NullAway.Init") // resume() connects both
    private static final class Exchange {
        private final String topic;
        private final int level;
        private final List<String> published = new ArrayList<>();
        private final List<String> delivered = new ArrayList<>();
        private final Set<Integer> unreleased = new HashSet<>();
        private MqttPeer publisher;
        private MqttPeer subscriber;
        private boolean publishPending;
        private boolean releasePending;
        private int packetId;

        Exchange(int number) {
            topic = "t" + number;
            level = 4 + number % 2;
        }

        void resume(int port, boolean first) throws IOException {
            publisher = new MqttPeer(port, level);
            subscriber = new MqttPeer(port, level);
            publisher.connect("pub-" + topic, "u", "p", 0, PERSISTENT, "");
            assertThat(subscriber.connect("sub-" + topic, "u", "p", 0, PERSISTENT, ""))
                    .hasToString(first ? "CONNACK 0000" : "CONNACK 0100");
            if (first) {
                subscriber.subscribe(topic, 2);
            } else if (publishPending) {
                publisher.publish(topic, 2, DUP, "", published.get(published.size() - 1));
            } else if (releasePending) {
                perform(Step.SEND_PUBREL);
                perform(Step.READ_PUBCOMP);
            }
        }

        /** Sends one more message, and completes every handshake up to it. */
        void verify() throws IOException {
            runThrough(Step.READ_PUBCOMP);
            while (!delivered.contains(published.get(published.size() - 1)) || !unreleased.isEmpty()) {
                Packet packet = subscriber.read();
                assertThat(packet.type()).isIn("PUBLISH", "PUBREL");
                accept(packet);
                perform(packet.type().equals("PUBLISH") ? Step.SEND_PUBREC : Step.SEND_PUBCOMP);
            }
            assertThat(delivered).as(topic).isEqualTo(published);
        }

        void runUntilKilled(CountDownLatch completed) {
            try {
                while (true) {
                    runThrough(Step.SEND_PUBCOMP);
                    completed.countDown();
                }
            } catch (IOException killed) {
                assertThat(completed.getCount()).as("%s", killed).isZero();
            }
        }

        void runThrough(Step last) throws IOException {
            for (Step step : EnumSet.range(Step.SEND_PUBLISH, last)) {
                perform(step);
            }
        }

        private void perform(Step step) throws IOException {
            switch (step) {
                case SEND_PUBLISH -> {
                    String payload = "m" + published.size();
                    published.add(payload);
                    publishPending = true;
                    publisher.startPublish(topic, 2, 0, 1, "", payload);
                }
                case AWAIT_PUBREC -> read(publisher, "PUBREC");
                case ACCEPT_PUBREC -> {
                    publishPending = false;
                    releasePending = true;
                }
                case SEND_PUBREL -> publisher.acknowledge(PUBREL, 1);
                case READ_PUBCOMP -> {
                    read(publisher, "PUBCOMP");
                    releasePending = false;
                }
                case READ_PUBLISH -> accept(read(subscriber, "PUBLISH"));
                case SEND_PUBREC -> subscriber.acknowledge(PUBREC, packetId);
                case READ_PUBREL -> accept(read(subscriber, "PUBREL"));
                case SEND_PUBCOMP -> subscriber.acknowledge(PUBCOMP, packetId);
            }
            publisher.flush();
            subscriber.flush();
        }

        private void accept(Packet packet) {
            packetId = packet.id();
            if (packet.type().equals("PUBREL")) {
                unreleased.remove(packetId);
            } else if (unreleased.add(packetId)) {
                delivered.add(packet.payload());
            }
        }

        private static Packet read(MqttPeer peer, String type) throws IOException {
            Packet packet = peer.read();
            if (packet.type().equals("CLOSED")) {
                throw new EOFException();
            }
            assertThat(packet.type()).isEqualTo(type);
            return packet;
        }

        void close() throws IOException {
            publisher.close();
            subscriber.close();
        }
    }

    /** Serves MQTT until it is killed. */
    public static final class BrokerProcess {
        private BrokerProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (EmbeddedBroker broker = EmbeddedBroker.start(arguments[0], arguments[1], arguments[2])) {
                System.out.println("port " + broker.listen("mqtt").getPort());
                System.in.readAllBytes();
            }
        }
    }
}
