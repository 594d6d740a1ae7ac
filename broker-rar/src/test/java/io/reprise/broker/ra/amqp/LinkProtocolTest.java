package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.jms.RepriseQueue;
import io.reprise.broker.ra.jms.RepriseTopic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transactions.TxnCapability;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outcomes, flow control and refusals, frame by frame. */
@Tag("no-linked-rerun")
class LinkProtocolTest extends AmqpFixture {
    private static final byte[] DURABLE = RawPeer.encode(new Header().setDurable(true), new AmqpValue<>("a"));

    static Stream<Arguments> returningOutcomes() {
        return Stream.of(
                Arguments.of(Released.getInstance(), 1),
                Arguments.of(new Modified(), 1),
                Arguments.of(new Modified(true, false), 2),
                Arguments.of(new Modified(false, true), 1));
    }

    @ParameterizedTest
    @MethodSource("returningOutcomes")
    void onlyAFailedOutcomeIncrementsTheDeliveryCount(DeliveryState outcome, int nextCount) throws Exception {
        put("a");
        RawPeer peer = peer().consumer("orders", 1);

        peer.answerNext(outcome);
        peer.send(new Close()).expect(Close.class);

        assertThat(context().createConsumer(orders).receive(WAIT_MILLIS).getIntProperty("JMSXDeliveryCount"))
                .isEqualTo(nextCount);
    }

    @Test
    void acceptancesOfOneReadShareACommitAndAreConfirmedAfterIt() throws IOException {
        RawPeer peer = consumerOfThree();
        InMemoryVpnStore store = broker.store(Broker.DEFAULT_VPN);
        broker.flush(Broker.DEFAULT_VPN);
        long before = store.lastCommitNo();

        peer.write(frames(accepted(0, true), accepted(1, false), accepted(2, true)));

        assertThat(peer.expect(Disposition.class).getFirst()).isOne();
        assertThat(statistics("orders").spooledMsgCount()).isZero();
        assertThat(store.lastCommitNo()).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptancesTakeEffectBeforeACloseOrALossInTheSameRead(boolean orderly) throws IOException {
        try (RawPeer peer = consumerOfThree()) {
            peer.write(
                    orderly
                            ? frames(accepted(0, true), accepted(1, true), new Close())
                            : frames(accepted(0, true), accepted(1, true)));
        }

        assertThat(text(context().createConsumer(orders))).isEqualTo("c");
        awaitDepth("orders", 0);
    }

    private RawPeer consumerOfThree() throws IOException {
        put("a", "b", "c");
        RawPeer peer = peer().consumer("orders", 3);
        for (int i = 0; i < 3; i++) {
            peer.expect(Transfer.class);
        }
        return peer;
    }

    private static Disposition accepted(int deliveryId, boolean settled) {
        return new Disposition()
                .setRole(Role.RECEIVER)
                .setFirst(deliveryId)
                .setSettled(settled)
                .setState(Accepted.getInstance());
    }

    private static byte[] frames(Object... performatives) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Object performative : performatives) {
            bytes.writeBytes(RawPeer.frame(performative, new byte[0]));
        }
        return bytes.toByteArray();
    }

    @Test
    void rejectedOutcomeDeadLettersTheMessage() throws IOException {
        put("a");

        peer().consumer("orders", 1).answerNext(new Rejected());

        awaitDepth(DEAD, 1);
    }

    @Test
    void undeliverableHereIsWithheldFromTheLink() throws IOException {
        put("first", "second");
        RawPeer peer = peer().consumer("orders", 1);

        peer.answerNext(new Modified(false, true));
        peer.send(RawPeer.credit(2)).expect(Transfer.class);

        assertThat(new String(peer.payload(), UTF_8)).endsWith("second");
    }

    @Test
    void aLostConnectionMarksItsMessagesAsPossiblySeen() throws Exception {
        put("a");
        try (RawPeer peer = peer().consumer("orders", 1)) {
            peer.expect(Transfer.class);
        }

        assertThat(context().createConsumer(orders).receive(WAIT_MILLIS).getJMSRedelivered())
                .isTrue();
        awaitClosed(CloseReason.CONNECTION_LOST);
    }

    @Test
    void drainSendsAvailableMessagesAndUsesUpTheCredit() throws IOException {
        put("a");
        RawPeer peer = peer().send(RawPeer.consumerAttach("orders"))
                .send(RawPeer.credit(5000).setDrain(true));

        peer.expect(Transfer.class);
        Flow drained = peer.expect(Flow.class);

        assertThat(drained.getLinkCredit()).isZero();
        assertThat(drained.getDeliveryCount()).isEqualTo(5000);
    }

    @Test
    void aMessageContinuesWhenTheSessionWindowReopens() throws IOException {
        put("x".repeat(3000));
        RawPeer peer = socket().open(new Open().setMaxFrameSize(512)).begin(1).send(RawPeer.consumerAttach("orders"));
        StringBuilder received = new StringBuilder();

        boolean more = true;
        for (int frames = 0; more; frames++) {
            more = peer.send(RawPeer.credit(1).setNextIncomingId(frames).setIncomingWindow(1))
                    .expect(Transfer.class)
                    .getMore();
            received.append(new String(peer.payload(), UTF_8));
        }

        assertThat(received).endsWith("x".repeat(3000));
    }

    @Test
    void anAbortedTransferLeavesNothing() throws IOException {
        RawPeer peer = peer().producer("orders");
        Transfer aborted = peer.nextTransfer().setMore(true);

        peer.send(aborted, DURABLE).send(aborted.setAborted(true));

        assertThat(peer.publish(DURABLE)).isInstanceOf(Accepted.class);
        awaitDepth("orders", 1);
    }

    @Test
    void creditIsWithheldUntilMessagesAreStored() throws IOException {
        set("maxUnconfirmed", 1);
        RawPeer peer = peer().producer("orders");
        byte[] first = RawPeer.frame(peer.nextTransfer(), DURABLE);
        byte[] second = RawPeer.frame(peer.nextTransfer(), DURABLE);

        peer.write(ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array());

        assertThat(peer.closeError()).startsWith("amqp:link:transfer-limit-exceeded");
    }

    @Test
    void deletingTheQueueDetachesItsConsumer() throws IOException {
        RawPeer peer = peer().consumer("orders", 0);
        peer.expect(Attach.class);

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "orders");

        assertThat(peer.expect(Detach.class).getError().getCondition()).isEqualTo(AmqpError.RESOURCE_DELETED);
    }

    @Test
    void refusesXaAndLinkResumptionWithAnErrorThatNamesTheFeature() throws IOException {
        Attach xa =
                RawPeer.producerAttach("").setTarget(new Coordinator().setCapabilities(TxnCapability.DISTRIBUTED_TXN));
        Attach resumed =
                RawPeer.consumerAttach("orders").setUnsettled(Map.of(new Binary(new byte[1]), Accepted.getInstance()));

        assertThat(peer().send(xa).expect(Detach.class).getError().getDescription())
                .contains("XA");
        assertThat(peer().send(resumed).closeError()).contains("amqp:not-implemented", "Link resumption");
    }

    @Test
    void sendsHeartbeats() throws IOException {
        assertThat(socket().open(new Open().setIdleTimeout(100)).header()).isEqualTo("0000000802000000");
    }

    @Test
    void reopeningTheSessionWindowOnOneLinkResumesTheOtherLinks() throws IOException {
        createQueue("empty", Map.of());
        put("a");
        RawPeer peer = socket().open(new Open())
                .begin(0)
                .send(RawPeer.consumerAttach("orders"))
                .send(RawPeer.credit(1).setIncomingWindow(0));

        peer.send(RawPeer.consumerAttach("empty").setName("other").setHandle(1))
                .send(RawPeer.credit(1).setHandle(1));

        assertThat(peer.expect(Transfer.class).getHandle()).isZero();
    }

    @Test
    void aMessageThatExpiresBehindAClosedSessionWindowIsNotSent() throws IOException {
        createQueue("offers", Map.of("respectTtlEnabled", true));
        RawPeer peer = socket().open(new Open())
                .begin(0)
                .send(RawPeer.consumerAttach("offers"))
                .send(RawPeer.credit(1).setIncomingWindow(0));
        peer.expect(Attach.class);
        var sender = local().createProducer();
        sender.setTimeToLive(500).send(new RepriseQueue("offers"), "brief");
        long expiredMillis = System.currentTimeMillis() + 500;
        sender.setTimeToLive(0).send(new RepriseQueue("offers"), "lasting");
        until(() -> System.currentTimeMillis() > expiredMillis);

        peer.send(RawPeer.credit(1)).expect(Transfer.class);

        assertThat(peer.payload()).asString().contains("lasting");
        awaitDepth(DEAD, 1);
    }

    @Test
    void aLiveMessageThatExpiresBehindAClosedSessionWindowIsNotSent() throws IOException {
        RawPeer peer = socket().open(new Open())
                .begin(0)
                .send(RawPeer.consumerAttach("topic://offers?snapshot=true"))
                .send(RawPeer.credit(1).setIncomingWindow(0));
        peer.expect(Attach.class);
        var sender = local().createProducer();
        sender.setTimeToLive(500).send(new RepriseTopic("offers"), "brief");
        long expiredMillis = System.currentTimeMillis() + 500;
        sender.setTimeToLive(0).send(new RepriseTopic("offers"), "lasting");
        until(() -> System.currentTimeMillis() > expiredMillis);

        peer.send(RawPeer.credit(1)).expect(Transfer.class);

        assertThat(peer.payload()).asString().contains("lasting");
    }

    @Test
    void aLiveMessageWaitsWhenItsCreditIsWithdrawn() throws IOException {
        RawPeer peer = socket().open(new Open())
                .begin(0)
                .send(RawPeer.consumerAttach("topic://offers?snapshot=true"))
                .send(RawPeer.credit(1).setIncomingWindow(0));
        peer.expect(Attach.class);
        var witness = local().createConsumer(new RepriseTopic("offers"));
        var sender = local().createProducer();
        for (String text : List.of("first", "second")) {
            sender.send(new RepriseTopic("offers"), text);
            assertThat(witness.receiveBody(String.class, WAIT_MILLIS)).isEqualTo(text);
        }

        peer.send(RawPeer.credit(0).setIncomingWindow(0))
                .send(RawPeer.credit(1))
                .expect(Transfer.class);

        assertThat(peer.payload()).asString().contains("first");
    }

    @Test
    void anAcceptanceSentAfterTheBrokersDetachFailsItsTransaction() throws IOException {
        put("small", "x".repeat(2000));
        RawPeer peer = peer();
        peer.send(RawPeer.producerAttach("").setTarget(new Coordinator())).expect(Flow.class);
        Binary id = ((Declared) peer.publish(RawPeer.encode(new AmqpValue<>(new Declare())))).getTxnId();
        peer.send(RawPeer.consumerAttach("orders").setHandle(1).setMaxMessageSize(1000))
                .send(RawPeer.credit(2).setHandle(1));
        assertThat(peer.expect(Detach.class).getError().getCondition()).isEqualTo(LinkError.MESSAGE_SIZE_EXCEEDED);

        peer.send(new Disposition()
                .setRole(Role.RECEIVER)
                .setFirst(0)
                .setSettled(true)
                .setState(new TransactionalState().setTxnId(id).setOutcome(Accepted.getInstance())));

        assertThat(peer.publish(RawPeer.encode(new AmqpValue<>(new Discharge().setTxnId(id)))))
                .isInstanceOf(Rejected.class);
        awaitDepth("orders", 2);
    }
}
