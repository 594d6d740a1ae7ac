package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.spi.wire.CloseReason;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.transport.AMQPHeader;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Malformed, oversize, slow and silent peers are disconnected with a reason. */
final class ListenerLimitsTest extends AmqpFixture {
    @ParameterizedTest
    @ValueSource(strings = {"414d515000000901", "474554202f204854"})
    void anotherProtocolIsAnsweredWithTheSupportedProtocolHeader(String header) throws IOException {
        assertThat(socket().write(HexFormat.of().parseHex(header)).header()).isEqualTo("414d515003010000");
        awaitClosed(CloseReason.PROTOCOL_ERROR);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7fffffff02000000",
                "0000000402000000",
                "0000000a02000000ffff",
                "0000000c0200000000531445",
                "0000000f02000000005316c0020143"
            })
    void aMalformedFrameEndsOnlyItsConnection(String frame) throws IOException {
        RawPeer bystander = peer().producer("orders");

        assertThat(peer().write(HexFormat.of().parseHex(frame)).closeError())
                .startsWith("amqp:connection:framing-error");

        assertThat(bystander.publish(RawPeer.encode(new AmqpValue<>("a")))).isInstanceOf(Accepted.class);
    }

    @Test
    void aClientMustLogInInTime() throws IOException {
        set("loginTimeout", 20);

        assertThat(socket().header()).isEmpty();
        awaitClosed(CloseReason.TIMEOUT);
    }

    @Test
    void dataBeforeLoginIsLimited() throws IOException {
        set("maxLoginSize", 1);

        socket().write(ByteBuffer.allocate(1500)
                .put(AMQPHeader.getSASLHeader().toArray())
                .putInt(5000)
                .array());

        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }

    @Test
    void aSilentClientTimesOut() throws IOException {
        set("idleTimeout", 100);

        assertThat(socket().open(new Open()).closeError()).endsWith("Nothing received for 100 ms");
    }

    @Test
    void connectionsAreLimited() throws IOException {
        set("maxConnections", 1);
        peer();

        assertThat(socket().header()).isEmpty();
        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }

    @Test
    void linksAreLimited() throws IOException {
        set("maxLinks", 1);

        assertThat(peer().producer("orders")
                        .send(RawPeer.consumerAttach("orders").setHandle(1))
                        .closeError())
                .contains("More than 1 links");
    }

    @Test
    void sessionsAreLimited() throws IOException {
        set("maxLinks", 1);
        byte[] beginOnChannel2 = HexFormat.of().parseHex("0000001202000002005311c0050440434343");

        assertThat(peer().write(beginOnChannel2).closeError()).containsIgnoringCase("channel");
        awaitClosed(CloseReason.PROTOCOL_ERROR);
    }

    @Test
    void endpointsPerUserAreLimited() {
        set("maxEndpointsPerUser", 1);
        JMSContext context = context();
        context.createTemporaryQueue();

        assertThatThrownBy(() -> context.createConsumer(context.createTopic("t")))
                .hasMessageContaining("maxEndpointsPerUser is 1");
    }

    @Test
    void anOversizeMessageIsRefusedBeforeItEnds() throws IOException {
        set("maxMessageSize", 1024);
        RawPeer peer = peer().producer("orders");
        Transfer endless = peer.nextTransfer().setMore(true);

        peer.send(endless, new byte[1024]).send(endless, new byte[1]);

        assertThat(peer.closeError()).startsWith("amqp:link:message-size-exceeded");
    }

    @Test
    void connectionWithTheLargestBuffersIsClosedWhenMemoryRunsOut() throws IOException {
        set("bufferSize", 1);
        RawPeer hoarder = peer().producer("orders");
        Transfer endless = hoarder.nextTransfer().setMore(true);
        for (int i = 0; i < 15; i++) {
            hoarder.send(endless, new byte[60_000]);
        }
        hoarder.send(RawPeer.consumerAttach("orders").setHandle(1)).expect(Attach.class);

        context().createProducer().send(orders, new byte[300_000]);

        assertThat(hoarder.closeError()).contains("bufferSize is used up");
        awaitDepth("orders", 1);
    }

    @Test
    void aSmallStalledSenderIsClosedBeforeALargeActiveOne() throws IOException {
        set("bufferSize", 1);
        for (int i = 0; i < 16; i++) {
            RawPeer stalled = peer().producer("orders");
            stalled.send(stalled.nextTransfer().setMore(true), new byte[60_000]);
            stalled.send(RawPeer.consumerAttach("orders").setHandle(1)).expect(Attach.class);
        }

        context().createProducer().send(orders, new byte[200_000]);

        awaitDepth("orders", 1);
        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }

    @Test
    void aClientThatStopsReadingLosesItsConnectionButNoMessages() throws IOException {
        set("bufferSize", 1);
        String large = "x".repeat(9_000_000);
        put(large, large);

        peer().consumer("orders", 1000);

        awaitClosed(CloseReason.LIMIT_EXCEEDED);
        until(() -> statistics("orders").bindCount() == 0);
        awaitDepth("orders", 2);
    }
}
