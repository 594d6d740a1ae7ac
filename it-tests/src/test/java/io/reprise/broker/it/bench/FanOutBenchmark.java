package io.reprise.broker.it.bench;

import io.reprise.broker.model.testing.MqttPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Row {@code live-fan-out}: the server's CPU time per delivery to many subscribers of one subject, beside Mosquitto's if it is installed. */
final class FanOutBenchmark {
    static final String ROW = "live-fan-out";
    private static final String MOSQUITTO = "Mosquitto";

    private static final int SUBSCRIBERS = 2_000;
    private static final List<Integer> BURSTS = List.of(1, 10);

    /** The MQTT property that declares a payload as text. */
    private static final String TEXT = "01 01";

    private final BenchOptions options;
    private final Report report = new Report(MOSQUITTO);

    private record Target(boolean isReprise, long pid, int mqttPort, FanOutClients.Kind kind, int port) {
        String name() {
            return isReprise ? kind.name().toLowerCase(Locale.ROOT) : "mosquitto";
        }
    }

    private FanOutBenchmark(BenchOptions options) {
        this.options = options;
    }

    static void run(BenchOptions options, Path folder) throws IOException {
        FanOutBenchmark benchmark = new FanOutBenchmark(options);
        try (StreamServer server = StreamServer.start(folder, options, 2 * SUBSCRIBERS)) {
            int mqtt = server.mqttPort();
            for (FanOutClients.Kind kind : FanOutClients.Kind.values()) {
                benchmark.measure(new Target(
                        true, server.pid(), mqtt, kind, kind == FanOutClients.Kind.MQTT ? mqtt : server.httpPort()));
            }
        }
        if (Files.isExecutable(MosquittoServer.PROGRAM)) {
            try (MosquittoServer peer = MosquittoServer.start(folder)) {
                benchmark.measure(
                        new Target(false, peer.process().pid(), peer.port(), FanOutClients.Kind.MQTT, peer.port()));
            }
        } else {
            System.out.println(MosquittoServer.PROGRAM + " is not installed; measuring fan-out on Reprise alone");
        }
        benchmark.report.write(folder, "fan-out");
        System.out.println(benchmark.report.markdown());
    }

    private void measure(Target target) throws IOException {
        try (MqttPeer publisher = new MqttPeer(target.mqttPort(), 5);
                FanOutClients clients = new FanOutClients(StreamServer.USER, target.name())) {
            publisher.connect(
                    "publisher", StreamServer.USER.name(), StreamServer.USER.password(), MqttPeer.CLEAN, "", "");
            publisher.startPublish(target.name(), 1, MqttPeer.RETAIN, 1, TEXT, FanOutClients.PAYLOAD);
            publisher.flush();
            // Mosquitto's PUBACK has the reason "no matching subscribers".
            publisher.read();
            clients.connect(target.kind(), target.port(), SUBSCRIBERS);
            for (int round = target.isReprise() ? 1 - options.warmUpRounds() : 1; round <= options.rounds(); round++) {
                for (int burst : BURSTS) {
                    ThreadTimes before = ThreadTimes.of(target.pid());
                    long bursts = deliver(target, publisher, clients, burst);
                    if (round > 0) {
                        record(
                                target,
                                burst,
                                bursts,
                                ThreadTimes.of(target.pid()).since(before));
                    }
                }
            }
        }
    }

    /** Publishes each burst when the last one has reached everybody, and returns their number. */
    private long deliver(Target target, MqttPeer publisher, FanOutClients clients, int burst) throws IOException {
        long bursts = 0;
        for (long end = System.nanoTime() + options.window().toNanos(); System.nanoTime() - end < 0; bursts++) {
            for (int i = 0; i < burst; i++) {
                publisher.startPublish(target.name(), 0, 0, 0, TEXT, FanOutClients.PAYLOAD);
            }
            publisher.flush();
            clients.await(burst);
        }
        return bursts;
    }

    private void record(Target target, int burst, long bursts, ThreadTimes used) {
        double microsPerNano = 1e-3 / (bursts * burst * SUBSCRIBERS);
        // The JIT compiler needs minutes to finish on two cores, and threads that have ended take their time with them.
        double micros = microsPerNano
                * used.byName().entrySet().stream()
                        .filter(entry -> !entry.getKey().contains("Compiler"))
                        .mapToLong(entry -> Math.max(0, entry.getValue().cpuNanos()))
                        .sum();
        String threads = used.byName().entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().cpuNanos()))
                .limit(4)
                .map(entry -> String.format(
                        Locale.ROOT,
                        "%s %.1f + %.1f",
                        entry.getKey(),
                        entry.getValue().userNanos() * microsPerNano,
                        entry.getValue().kernelNanos() * microsPerNano))
                .collect(Collectors.joining(", "));
        System.out.printf(
                Locale.ROOT,
                "%s  %s, %d at a time: %.1f µs; all served in %.0f ms; user + kernel µs: %s%n",
                ROW,
                target.name(),
                burst,
                micros,
                used.nanos() / 1e6 / bursts,
                threads);
        for (FanOutClients.Kind kind : FanOutClients.Kind.values()) {
            if (kind == target.kind() || !target.isReprise()) {
                report.add(
                        ROW + "-" + kind.name().toLowerCase(Locale.ROOT) + "-" + burst,
                        "µs of CPU per delivery",
                        target.isReprise() ? Report.REPRISE : MOSQUITTO,
                        micros);
            }
        }
    }
}
