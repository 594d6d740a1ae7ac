package io.reprise.broker.it.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.Jcmd;
import io.reprise.broker.it.server.ApplicationUser;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Measures the server's live heap and threads for 10,000 connections that have logged in and then do nothing. */
record IdleConnections(long serverPid, URI listener, ApplicationUser user) {
    static final String ROW = "idle-connections";

    private static final int CONNECTIONS = 10_000;
    private static final HexFormat HEX = HexFormat.of();

    /** The AMQP header, an open with container id "x", and a begin. */
    private static final String OPEN_AND_BEGIN =
            "414d515000010000" + "0000001102000000005310c00401a10178" + "0000001202000000005311c0050440434343";

    void measure(Report report) throws Exception {
        long heapBefore = liveHeapBytes(serverPid);
        long threadsBefore = count("task");
        long filesBefore = count("fd");
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < CONNECTIONS) {
                Socket socket = new Socket(listener.getHost(), listener.getPort());
                sockets.add(socket);
                if (listener.getScheme().equals("amqp")) {
                    openAmqp(socket);
                } else {
                    openMqtt(socket, "idle-" + sockets.size());
                }
            }
            long bytesEach = (liveHeapBytes(serverPid) - heapBefore) / CONNECTIONS;
            long threads = count("task") - threadsBefore;
            report.add("idle-" + listener.getScheme() + "-heap", "bytes each", Report.REPRISE, (double) bytesEach);
            report.add("idle-" + listener.getScheme() + "-threads", "added", Report.REPRISE, (double) threads);
            assertThat(count("fd")).as("open sockets").isGreaterThan(CONNECTIONS);
            assertThat(bytesEach).as("heap per connection").isLessThan(20_000);
            assertThat(threads).as("added threads").isLessThan(20);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> count("fd") < filesBefore + 100);
    }

    private void openAmqp(Socket socket) throws IOException {
        byte[] plain = ("\0" + user.name() + "\0" + user.password()).getBytes(UTF_8);
        String saslInit = "%08x02010000005341c0%02x02a305504c41494ea0%02x%s"
                .formatted(23 + plain.length, 10 + plain.length, plain.length, HEX.formatHex(plain));
        socket.getOutputStream().write(HEX.parseHex("414d515003010000" + saslInit + OPEN_AND_BEGIN));
        DataInputStream in = new DataInputStream(new java.io.BufferedInputStream(socket.getInputStream()));
        // Each layer answers with its header and two frames: mechanisms and outcome, then open and begin.
        for (String lastDescriptor : List.of("005344", "005311")) {
            in.skipNBytes(8);
            in.skipNBytes(in.readInt() - 4L);
            assertThat(HEX.formatHex(in.readNBytes(in.readInt() - 4), 4, 7)).isEqualTo(lastDescriptor);
        }
    }

    /** MQTT 3.1.1 with a clean session and no keep-alive. */
    private void openMqtt(Socket socket, String clientId) throws IOException {
        String connect = mqttString("MQTT") + "04c20000" + mqttString(clientId) + mqttString(user.name())
                + mqttString(user.password());
        socket.getOutputStream().write(HEX.parseHex("10%02x%s".formatted(connect.length() / 2, connect)));
        assertThat(HEX.formatHex(socket.getInputStream().readNBytes(4)))
                .as("CONNACK")
                .isEqualTo("20020000");
    }

    private static String mqttString(String ascii) {
        return "%04x%s".formatted(ascii.length(), HEX.formatHex(ascii.getBytes(UTF_8)));
    }

    /** The histogram follows a full collection and ends with the total bytes. */
    static long liveHeapBytes(long serverPid) throws IOException {
        String histogram = Jcmd.run(serverPid, "GC.class_histogram");
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    private long count(String procFolder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(serverPid), procFolder))) {
            return entries.count();
        }
    }
}
