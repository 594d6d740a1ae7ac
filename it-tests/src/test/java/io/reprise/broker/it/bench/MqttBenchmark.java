package io.reprise.broker.it.bench;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static io.reprise.broker.model.testing.MqttPeer.PUBACK;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Measures QoS 1 from publishers to persistent sessions, on Reprise and, if it is installed, on RabbitMQ. */
final class MqttBenchmark {
    private static final String REPRISE = "Reprise";
    private static final String RABBIT_MQ = "RabbitMQ";
    private static final ApplicationUser USER = BenchServer.USER;
    private static final String PAYLOAD = "x".repeat(1024);
    private static final List<Row> ROWS = List.of(
            new Row("mqtt-window", 4, 100),
            new Row("mqtt-64", 64, 1),
            new Row("mqtt-16", 16, 1),
            new Row("mqtt-1", 1, 1));

    /** @param window how many messages each publisher sends before it waits */
    private record Row(String name, int pairs, int window) {}

    private record Target(String name, int port) {}

    private MqttBenchmark() {}

    static boolean isSelected(BenchOptions options) {
        return ROWS.stream().anyMatch(row -> options.selects(row.name()));
    }

    static void run(BenchServer server, BenchOptions options, Path folder) throws Exception {
        try (RabbitServer classic = new RabbitServer();
                RabbitServer quorum = new RabbitServer()) {
            List<Target> targets = new ArrayList<>(List.of(new Target(
                    REPRISE, server.listener(Peer.REPRISE, Protocol.MQTT).getPort())));
            if (RabbitServer.isInstalled()) {
                targets.add(new Target("classic", classic.start(folder, "classic", USER)));
                targets.add(new Target("quorum", quorum.start(folder, "quorum", USER)));
            } else {
                System.out.println("rabbitmq-server is not on the PATH; measuring MQTT on Reprise alone");
            }
            Report report = new Report(RABBIT_MQ);
            new Rounds(server, options).run(round -> {
                measureAll(targets, options, round, report);
                report.write(folder, "mqtt");
                Collections.reverse(targets);
            });
            System.out.println(report.markdown());
        }
    }

    private static void measureAll(List<Target> targets, BenchOptions options, int round, Report report)
            throws Exception {
        for (Row row :
                ROWS.stream().filter(each -> options.selects(each.name())).toList()) {
            for (Target target : targets) {
                Sample sample = measure(target, row, options.warmUp(), options.window());
                sample.print(round, row.name(), target.name());
                if (round != Rounds.WARM_UP) {
                    boolean ours = target.name().equals(REPRISE);
                    for (String queueType : ours ? List.of("classic", "quorum") : List.of(target.name())) {
                        report.addRate(
                                row.name() + "-" + queueType,
                                "QoS 1, publish to consume",
                                ours ? Report.REPRISE : RABBIT_MQ,
                                sample);
                    }
                }
            }
        }
    }

    private static Sample measure(Target target, Row row, Duration warmUp, Duration window) throws Exception {
        Queue<Pair> pairs = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < row.pairs(); i++) {
            Pair pair = new Pair(
                    connect(target, "pub-" + i, ""),
                    connect(target, "sub-" + i, PERSISTENT),
                    "bench/" + i,
                    row.window());
            require(pair.subscriber().subscribe(pair.topic(), 1), "SUBACK 01");
            pairs.add(pair);
        }
        Window counted = Window.after(warmUp, window);
        return Sample.during(counted, () -> new Load(row.pairs(), counted).run(Thread::new, pairs::remove));
    }

    private static MqttPeer connect(Target target, String clientId, String properties) throws IOException {
        MqttPeer peer = new MqttPeer(target.port(), 5);
        require(peer.connect(clientId, USER.name(), USER.password(), CLEAN, properties, ""), "CONNACK 0000");
        return peer;
    }

    private static void require(Packet packet, String expected) {
        if (!packet.toString().equals(expected) && !packet.toString().equals(expected + " 00")) {
            throw new IllegalStateException("Expected " + expected + ", got " + packet);
        }
    }

    /** A message counts once the broker has acknowledged it and the subscriber has received and acknowledged it. */
    private record Pair(MqttPeer publisher, MqttPeer subscriber, String topic, int window) implements Load.Step {
        @Override
        public int run() throws IOException {
            for (int id = 1; id <= window; id++) {
                publisher.startPublish(topic, 1, 0, id, "", PAYLOAD);
            }
            publisher.flush();
            for (int i = 0; i < window; i++) {
                Packet message = subscriber.read();
                if (message.qos() != 1 || message.rest().length != PAYLOAD.length()) {
                    throw new IllegalStateException("Unexpected " + message);
                }
                subscriber.acknowledge(PUBACK, message.id());
            }
            subscriber.flush();
            for (int i = 0; i < window; i++) {
                require(publisher.read(), "PUBACK");
            }
            return window;
        }

        @Override
        public void close() throws IOException {
            try (publisher;
                    subscriber) {
                publisher.disconnect();
                subscriber.disconnect();
            }
        }
    }
}
