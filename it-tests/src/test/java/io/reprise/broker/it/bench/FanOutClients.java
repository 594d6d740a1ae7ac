package io.reprise.broker.it.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.it.server.ApplicationUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Many subscribers of one subject, read by the calling thread. They count a mark in each message, and so need no protocol's framing. */
final class FanOutClients implements AutoCloseable {
    private static final String MARK = "~~~~~~~~";
    static final String PAYLOAD = "x".repeat(100 - MARK.length()) + MARK;

    private static final int CONNECTING_AT_ONCE = 20;
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final byte PING = (byte) 0x89;
    private static final String PONG = bytes(0x8a, 0x80, 0, 0, 0, 0);

    enum Kind {
        EVENTS,
        WEBSOCKET,
        MQTT
    }

    private static final class Counter {
        final Kind kind;
        byte lastByte;
        int markBytes;
        long messages;

        Counter(Kind kind) {
            this.kind = kind;
        }
    }

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(64 << 10);
    private final ApplicationUser user;
    private final String subject;
    private long received;
    private long expectedEach = 1;

    FanOutClients(ApplicationUser user, String subject) throws IOException {
        this.user = user;
        this.subject = subject;
    }

    /** Returns when each subscriber has the subject's snapshot, which must exist. */
    void connect(Kind kind, int port, int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            SocketChannel channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            switch (kind) {
                case EVENTS -> write(channel, request("subscribe?subject=" + subject, ""));
                case WEBSOCKET -> openSocket(channel);
                case MQTT ->
                    write(
                            channel,
                            packet(
                                            0x10,
                                            text("MQTT")
                                                    + bytes(4, 0xc2, 0, 0)
                                                    + text(subject + i)
                                                    + text(user.name())
                                                    + text(user.password()))
                                    + packet(0x82, bytes(0, 1) + text(subject) + bytes(0)));
            }
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, new Counter(kind));
            if (i % CONNECTING_AT_ONCE == 0 || i == count) {
                await(0);
            }
        }
    }

    private void openSocket(SocketChannel channel) throws IOException {
        write(
                channel,
                request(
                        "ws",
                        "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"));
        channel.read(buffer.clear());
        String frame = "{\"type\":\"subscribe\",\"subject\":\"" + subject + "\"}";
        write(channel, bytes(0x81, 0x80 | frame.length(), 0, 0, 0, 0) + frame);
    }

    private String request(String path, String headers) {
        String login = Base64.getEncoder().encodeToString((user.name() + ":" + user.password()).getBytes(UTF_8));
        return "GET /reprise/rest/" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic " + login + "\r\n"
                + headers + "\r\n";
    }

    /** The body must be shorter than 128 bytes. */
    private static String packet(int type, String body) {
        return bytes(type, body.length()) + body;
    }

    private static String text(String value) {
        return bytes(0, value.length()) + value;
    }

    private static String bytes(int... values) {
        return new String(values, 0, values.length);
    }

    private static void write(SocketChannel channel, String bytes) throws IOException {
        channel.write(StandardCharsets.ISO_8859_1.encode(bytes));
    }

    /** Reads until each subscriber has exactly this many more messages. */
    void await(int messages) throws IOException {
        expectedEach += messages;
        while (received < expectedEach * selector.keys().size()) {
            if (selector.select(TIMEOUT_MILLIS) == 0) {
                throw new IOException("Deliveries on " + subject + " stopped after " + received);
            }
            for (SelectionKey key : selector.selectedKeys()) {
                read((SocketChannel) key.channel(), (Counter) key.attachment());
            }
            selector.selectedKeys().clear();
        }
    }

    private void read(SocketChannel channel, Counter counter) throws IOException {
        int length = channel.read(buffer.clear());
        for (int i = 0; i < length; i++) {
            // The broker's pings are empty, and no short text frame has these two bytes.
            if (counter.kind == Kind.WEBSOCKET && counter.lastByte == PING && buffer.get(i) == 0) {
                write(channel, PONG);
            }
            counter.lastByte = buffer.get(i);
            counter.markBytes = buffer.get(i) == MARK.charAt(0) ? counter.markBytes + 1 : 0;
            if (counter.markBytes == MARK.length()) {
                counter.messages++;
                received++;
            }
        }
        if (length < 0 || counter.messages > expectedEach) {
            throw new IOException("A subscriber of " + subject + " was disconnected, or got a message twice");
        }
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        }
    }
}
