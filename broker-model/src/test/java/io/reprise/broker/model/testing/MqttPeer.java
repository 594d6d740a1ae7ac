package io.reprise.broker.model.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;

/**
 * An MQTT client on the loopback address that sends exactly the packets that the test specifies, and shares no code
 * with the broker. Properties and raw packets are hexadecimal text, in which spaces are ignored. Not thread-safe.
 */
public final class MqttPeer implements AutoCloseable {
    public static final int PUBACK = 0x40;
    public static final int PUBREC = 0x50;
    public static final int PUBREL = 0x62;
    public static final int PUBCOMP = 0x70;
    public static final int CLEAN = 0x02;
    public static final int RETAIN = 0x01;
    public static final int DUP = 0x08;

    /** A session expiry of one hour. */
    public static final String PERSISTENT = "11 00000e10";

    private static final HexFormat HEX = HexFormat.of();
    private static final List<String> TYPES = List.of(
            "CLOSED CONNECT CONNACK PUBLISH PUBACK PUBREC PUBREL PUBCOMP SUBSCRIBE SUBACK UNSUBSCRIBE UNSUBACK PINGREQ PINGRESP DISCONNECT"
                    .split(" "));

    private final boolean version5;
    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private final Deque<Packet> bufferedPublishes = new ArrayDeque<>();

    /**
     * A received packet. Its text is like {@code a/b q1 dup retain payload}, {@code SUBACK 0180}, or {@code CLOSED}.
     *
     * @param rest the payload of a PUBLISH; otherwise the reason codes, after the flags of a CONNACK
     */
    public record Packet(int first, int id, String topic, String properties, byte[] rest) {
        public String type() {
            return TYPES.get(first >> 4);
        }

        public int qos() {
            return (first >> 1) & 3;
        }

        public String payload() {
            return new String(rest, UTF_8);
        }

        @Override
        public String toString() {
            String flags = ((first & DUP) == 0 ? "" : " dup") + ((first & RETAIN) == 0 ? "" : " retain");
            return (type().equals("PUBLISH")
                            ? topic + " q" + qos() + flags + " " + payload()
                            : type() + " " + HEX.formatHex(rest))
                    .strip();
        }
    }

    /** @param level 4 for MQTT 3.1.1, or 5 */
    public MqttPeer(int port, int level) throws IOException {
        version5 = level == 5;
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(Integer.getInteger("mqtt.readTimeout", 60_000));
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 65_536));
        out = new BufferedOutputStream(socket.getOutputStream(), 65_536);
    }

    /** Encodes a length-prefixed string. */
    public static String text(String value) {
        byte[] bytes = value.getBytes(UTF_8);
        return id(bytes.length) + HEX.formatHex(bytes);
    }

    private static String id(int value) {
        return HEX.toHexDigits((short) value);
    }

    private static byte[] bytes(String hex) {
        return HEX.parseHex(hex.replace(" ", ""));
    }

    private static String length(int value) {
        return value < 128
                ? HEX.toHexDigits((byte) value)
                : HEX.toHexDigits((byte) (value | 0x80)) + length(value >> 7);
    }

    /** Encodes properties with their length. Returns an empty string for MQTT 3.1.1. */
    public String properties(String hex) {
        return version5 ? length(bytes(hex).length) + hex : "";
    }

    /** @param will its encoded properties, topic and payload, or empty */
    public Packet connect(String clientId, String user, String password, int flags, String properties, String will)
            throws IOException {
        send(
                0x10,
                text("MQTT") + (version5 ? "05" : "04") + HEX.toHexDigits((byte) (0xC0 | flags)) + "0000"
                        + properties(properties) + text(clientId) + will + text(user) + text(password));
        return read();
    }

    public Packet subscribe(String filter, int options) throws IOException {
        return subscribe(filter, options, "");
    }

    public Packet subscribe(String filter, int options, String properties) throws IOException {
        send(0x82, "fffe" + properties(properties) + text(filter) + HEX.toHexDigits((byte) options));
        return reply();
    }

    public Packet unsubscribe(String filter) throws IOException {
        send(0xA2, "fffe" + properties("") + text(filter));
        return reply();
    }

    public void publish(String topic, int qos, String payload) throws IOException {
        publish(topic, qos, 0, "", payload);
    }

    /** Publishes, and returns when the broker has accepted the message. */
    public void publish(String topic, int qos, int flags, String properties, String payload) throws IOException {
        startPublish(topic, qos, flags, 1, properties, payload);
        if (qos == 0) {
            send(0xC0, "");
        }
        expect(List.of("PINGRESP", "PUBACK", "PUBREC").get(qos));
        if (qos == 2) {
            acknowledge(PUBREL, 1);
            expect("PUBCOMP");
        }
    }

    /** Buffers a PUBLISH until the next read or flush. */
    public void startPublish(String topic, int qos, int flags, int packetId, String properties, String payload)
            throws IOException {
        write(
                0x30 | qos << 1 | flags,
                text(topic) + (qos == 0 ? "" : id(packetId)) + properties(properties),
                payload.getBytes(UTF_8));
    }

    /** Buffers an acknowledgement until the next read or flush. */
    public void acknowledge(int type, int packetId) throws IOException {
        out.write(new byte[] {(byte) type, 2, (byte) (packetId >> 8), (byte) packetId});
    }

    /** Receives a message and completes its handshake. */
    public Packet receive() throws IOException {
        Packet packet = read();
        if (packet.qos() > 0) {
            acknowledge(packet.qos() == 1 ? PUBACK : PUBREC, packet.id());
        }
        if (packet.qos() == 2) {
            expect("PUBREL");
            acknowledge(PUBCOMP, packet.id());
        }
        flush();
        return packet;
    }

    public List<String> receive(int count) throws IOException {
        List<String> all = new ArrayList<>();
        while (all.size() < count) {
            all.add(receive().toString());
        }
        return all;
    }

    private void expect(String wanted) throws IOException {
        Packet packet = reply();
        if (!packet.toString().equals(wanted)) {
            throw new AssertionError(
                    "Expected " + wanted + ", got " + packet + " " + new String(bytes(packet.properties()), UTF_8));
        }
    }

    /** Returns the next packet that is not a PUBLISH. Earlier PUBLISH packets are kept for {@link #read}. */
    public Packet reply() throws IOException {
        Packet next = readSocket();
        while (next.type().equals("PUBLISH")) {
            bufferedPublishes.add(next);
            next = readSocket();
        }
        return next;
    }

    public Packet read() throws IOException {
        return bufferedPublishes.isEmpty() ? readSocket() : bufferedPublishes.remove();
    }

    private Packet readSocket() throws IOException {
        try {
            if (in.available() == 0) {
                flush();
            }
            int first = in.readUnsignedByte();
            byte[] body = new byte[readLength(in)];
            in.readFully(body);
            return parse(first, new DataInputStream(new ByteArrayInputStream(body)));
        } catch (EOFException | SocketException closed) {
            return new Packet(0, 0, "", "", new byte[0]);
        }
    }

    private Packet parse(int first, DataInputStream body) throws IOException {
        String type = TYPES.get(first >> 4);
        boolean publish = type.equals("PUBLISH");
        String topic = publish ? new String(body.readNBytes(body.readUnsignedShort()), UTF_8) : "";
        boolean hasId = publish ? (first & 6) != 0 : type.startsWith("PUB") || type.endsWith("SUBACK");
        int packetId = hasId ? body.readUnsignedShort() : 0;
        boolean hasPayload = publish || type.endsWith("SUBACK");
        byte[] codes = body.readNBytes(hasPayload ? 0 : type.equals("CONNACK") ? 2 : 1);
        String properties = version5 && body.available() > 0 ? HEX.formatHex(body.readNBytes(readLength(body))) : "";
        if (!hasPayload && body.available() > 0) {
            throw new AssertionError(type + " has extra bytes");
        }
        return new Packet(first, packetId, topic, properties, hasPayload ? body.readAllBytes() : codes);
    }

    private static int readLength(DataInputStream from) throws IOException {
        int next = from.readUnsignedByte();
        return next < 128 ? next : (next & 0x7F) | (readLength(from) << 7);
    }

    public void send(int first, String body) throws IOException {
        write(first, body, new byte[0]);
        flush();
    }

    public void sendRaw(String hex) throws IOException {
        out.write(bytes(hex));
        flush();
    }

    private void write(int first, String header, byte[] payload) throws IOException {
        byte[] start = bytes(header);
        out.write(first);
        out.write(bytes(length(start.length + payload.length)));
        out.write(start);
        out.write(payload);
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** Sends DISCONNECT and waits until the broker closes the socket. */
    public void disconnect() throws IOException {
        send(0xE0, "");
        expect("CLOSED");
    }

    /** Drops the connection. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
