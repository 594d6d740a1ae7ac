package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.buffer.ProtonBufferUtils;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.Encoder;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.transport.AMQPHeader;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;

/**
 * A client that writes single frames, for cases that stock clients do not produce. It uses channel 0 and link handle 0.
 */
final class RawPeer implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private byte[] payload = {};
    private int nextDeliveryId;

    RawPeer(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(AmqpFixture.WAIT_MILLIS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Sends the login and the AMQP header without waiting in between. */
    SaslCode login(String user, String password) throws IOException {
        SaslInit init = new SaslInit()
                .setMechanism(Symbol.valueOf("PLAIN"))
                .setInitialResponse(new Binary(("\0" + user + "\0" + password).getBytes(UTF_8)));
        byte[] frame = frame(init, new byte[0]);
        write(ByteBuffer.allocate(16 + frame.length)
                .put(AMQPHeader.getSASLHeader().toArray())
                .put(frame)
                .put(AMQPHeader.getAMQPHeader().toArray())
                .array());
        header();
        return expect(SaslOutcome.class).getCode();
    }

    RawPeer open(Open open) throws IOException {
        assertThat(login("alice", "secret")).isEqualTo(SaslCode.OK);
        send(open.setContainerId("raw"));
        header();
        expect(Open.class);
        return this;
    }

    RawPeer begin(int window) throws IOException {
        return send(new Begin().setNextOutgoingId(0).setIncomingWindow(window).setOutgoingWindow(Integer.MAX_VALUE));
    }

    static Attach producerAttach(String address) {
        return new Attach()
                .setName("producer")
                .setHandle(0)
                .setRole(Role.SENDER)
                .setInitialDeliveryCount(0)
                .setTarget(new Target().setAddress(address));
    }

    static Attach consumerAttach(String address) {
        return new Attach()
                .setName("consumer")
                .setHandle(0)
                .setRole(Role.RECEIVER)
                .setSource(new Source().setAddress(address));
    }

    static Flow credit(int total) {
        return new Flow()
                .setNextIncomingId(0)
                .setIncomingWindow(Integer.MAX_VALUE)
                .setNextOutgoingId(0)
                .setOutgoingWindow(Integer.MAX_VALUE)
                .setHandle(0)
                .setDeliveryCount(0)
                .setLinkCredit(total);
    }

    RawPeer producer(String address) throws IOException {
        send(producerAttach(address)).expect(Flow.class);
        return this;
    }

    RawPeer consumer(String address, int credit) throws IOException {
        return send(consumerAttach(address)).send(credit(credit));
    }

    Transfer nextTransfer() {
        return new Transfer()
                .setHandle(0)
                .setDeliveryId(nextDeliveryId++)
                .setDeliveryTag(new byte[] {(byte) nextDeliveryId})
                .setMessageFormat(0);
    }

    DeliveryState publish(byte[] message) throws IOException {
        return send(nextTransfer(), message).expect(Disposition.class).getState();
    }

    /** Receives a message, gives it an outcome and waits until the broker has settled it. */
    void answerNext(DeliveryState outcome) throws IOException {
        send(new Disposition()
                        .setRole(Role.RECEIVER)
                        .setFirst(expect(Transfer.class).getDeliveryId())
                        .setState(outcome))
                .expect(Disposition.class);
    }

    RawPeer send(Object performative, byte... message) throws IOException {
        return write(frame(performative, message));
    }

    static byte[] frame(Object performative, byte[] message) {
        byte[] body = encode(performative);
        int size = 8 + body.length + message.length;
        return ByteBuffer.allocate(size)
                .putInt(size)
                .putInt(performative instanceof SaslInit ? 0x0201_0000 : 0x0200_0000)
                .put(body)
                .put(message)
                .array();
    }

    RawPeer write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    static byte[] encode(Object... values) {
        ProtonBuffer out = new ProtonByteArrayBuffer();
        for (Object value : values) {
            Encoder encoder = value instanceof SaslInit ? CodecFactory.getSaslEncoder() : CodecFactory.getEncoder();
            encoder.writeObject(out, encoder.newEncoderState(), value);
        }
        return ProtonBufferUtils.toByteArray(out);
    }

    /** Reads eight bytes: a protocol header or a heartbeat. */
    String header() throws IOException {
        return HexFormat.of().formatHex(in.readNBytes(8));
    }

    /** Skips frames until one of the given type arrives. */
    <T> T expect(Class<T> type) throws IOException {
        while (true) {
            byte[] frame = in.readNBytes(in.readInt() - 4);
            ProtonBuffer body =
                    ProtonBufferAllocator.defaultAllocator().copy(frame).setReadOffset(4);
            Decoder decoder = frame[1] == 1 ? CodecFactory.getSaslDecoder() : CodecFactory.getDecoder();
            Object performative = body.isReadable() ? decoder.readObject(body, decoder.newDecoderState()) : "heartbeat";
            if (type.isInstance(performative)) {
                payload = Arrays.copyOfRange(frame, body.getReadOffset(), frame.length);
                return type.cast(performative);
            }
            assertThat(performative).isNotInstanceOfAny(Close.class, Detach.class);
        }
    }

    /** The payload of the frame that {@link #expect} last returned. */
    byte[] payload() {
        return payload;
    }

    String closeError() throws IOException {
        ErrorCondition error = expect(Close.class).getError();
        return error.getCondition() + " " + error.getDescription();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
