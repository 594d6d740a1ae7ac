package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.endpoint.EndpointKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsTopic;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.DeleteOnClose;
import org.apache.qpid.protonj2.types.messaging.DeleteOnNoMessages;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requirements of AMQP 1.0 that the protocol engine leaves to the broker. */
@Tag("no-linked-rerun")
class ConformanceTest extends AmqpFixture {
    private static final Symbol ANY = Symbol.valueOf("x-opt-any");
    private static final Symbol KEPT = Symbol.valueOf("x-opt-kept");
    private static final Symbol ADDED = Symbol.valueOf("x-opt-added");
    private static final byte[] TEXT = RawPeer.encode(new AmqpValue<>("a"));

    private static Attach durable(String name, TerminusExpiryPolicy policy) {
        Attach attach = RawPeer.consumerAttach("topic://prices/>").setName(name);
        attach.getSource().setDurable(TerminusDurability.UNSETTLED_STATE).setExpiryPolicy(policy);
        return attach;
    }

    private int subscriptions() {
        return broker.administration()
                .endpoints(EndpointKind.TOPIC_ENDPOINT, "", 100)
                .size();
    }

    private static <T> T section(RawPeer peer, Class<T> type) {
        ProtonBuffer in = ProtonBufferAllocator.defaultAllocator().copy(peer.payload());
        Decoder decoder = CodecFactory.getDecoder();
        return Stream.generate(() -> decoder.readObject(in, decoder.newDecoderState()))
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private static Binary declare(RawPeer peer) throws IOException {
        peer.send(RawPeer.producerAttach("").setTarget(new Coordinator())).expect(Flow.class);
        return ((Declared) peer.publish(RawPeer.encode(new AmqpValue<>(new Declare())))).getTxnId();
    }

    @Test
    void openReportsTheVersion() throws IOException {
        RawPeer peer = socket();
        peer.login("alice", "secret");

        peer.send(new Open().setContainerId("raw")).header();

        assertThat(peer.expect(Open.class).getProperties())
                .containsEntry(Symbol.valueOf("version"), BuildInfo.current().version());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw-topic://prices/>", "raw-topic://prices/*/eu", "a'<&;?", "ends/"})
    void aDurableSubscriptionMayHaveAnyLinkName(String name) throws IOException {
        RawPeer peer = peer().send(durable(name, TerminusExpiryPolicy.NEVER));
        peer.expect(Attach.class);
        assertThat(peer.send(new Detach().setHandle(0)).expect(Detach.class).getError())
                .isNull();
        context().createProducer().send(new JmsTopic("prices/oil"), "missed");

        peer.send(durable(name, TerminusExpiryPolicy.NEVER))
                .send(RawPeer.credit(1))
                .expect(Transfer.class);

        assertThat(new String(peer.payload(), UTF_8)).endsWith("missed");
    }

    @Test
    void aDurableSubscriptionThatExpiresOnDetachEndsWithItsLink() throws IOException {
        RawPeer peer = peer().send(durable("s", TerminusExpiryPolicy.LINK_DETACH));
        assertThat(peer.expect(Attach.class).getSource().getExpiryPolicy()).isEqualTo(TerminusExpiryPolicy.LINK_DETACH);
        assertThat(subscriptions()).isOne();

        assertThat(peer.send(new Detach().setHandle(0)).expect(Detach.class).getError())
                .isNull();
        assertThat(subscriptions()).isZero();

        peer.send(durable("s", TerminusExpiryPolicy.LINK_DETACH)).expect(Attach.class);
        peer.close();
        until(() -> subscriptions() == 0);
    }

    @ParameterizedTest
    @CsvSource({
        "UNSETTLED_STATE, SESSION_END, 0, NEVER",
        "UNSETTLED_STATE, LINK_DETACH, 60, NEVER",
        "NONE, NEVER, 60, LINK_DETACH"
    })
    void theAttachStatesTheExpiryPolicyInEffect(
            TerminusDurability durability, TerminusExpiryPolicy asked, int timeout, TerminusExpiryPolicy stated)
            throws IOException {
        Attach attach = durable("s", asked);
        attach.getSource().setDurable(durability).setTimeout(UnsignedInteger.valueOf(timeout));

        Source source = peer().send(attach).expect(Attach.class).getSource();

        assertThat(source.getExpiryPolicy()).isEqualTo(stated);
        assertThat(source.getTimeout()).isEqualTo(UnsignedInteger.ZERO);
        assertThat(source.getDistributionMode()).hasToString("copy");
    }

    @Test
    void theAttachOfADynamicQueueStatesWhatIsInEffect() throws IOException {
        Symbol lifetime = Symbol.valueOf("lifetime-policy");
        Source asked = new Source()
                .setDynamic(true)
                .setDynamicNodeProperties(Map.of(lifetime, DeleteOnNoMessages.getInstance()))
                .setFilter(Map.of(
                        ANY, new UnknownDescribedType(Symbol.valueOf("apache.org:no-local-filter:list"), List.of())));

        Source source = peer().send(RawPeer.consumerAttach("").setSource(asked))
                .expect(Attach.class)
                .getSource();

        assertThat(source.getFilter()).isNullOrEmpty();
        assertThat(source.getDynamicNodeProperties()).containsEntry(lifetime, DeleteOnClose.getInstance());
        assertThat(source.getDistributionMode()).hasToString("move");
    }

    @Test
    void theAnnotationsOfModifiedOutcomesAreCombinedWithThoseOfTheMessage() throws IOException {
        peer().producer("orders")
                .publish(RawPeer.encode(new MessageAnnotations(Map.of(ANY, "old", KEPT, 1)), new AmqpValue<>("a")));
        RawPeer first = peer().consumer("orders", 1);
        Symbol forged = Symbol.valueOf("x-opt-reprise-death-reason");

        first.answerNext(new Modified(true, false, Map.of(ANY, "new", forged, "forged")));
        first.send(RawPeer.credit(2)).answerNext(new Modified(false, true, Map.of(ADDED, 2)));
        first.send(new Close()).expect(Close.class);

        RawPeer second = peer().consumer("orders", 1);
        second.expect(Transfer.class);
        assertThat(section(second, MessageAnnotations.class).getValue())
                .containsAllEntriesOf(Map.of(ANY, "new", KEPT, 1, ADDED, 2))
                .doesNotContainKey(forged);
        assertThat(new String(second.payload(), UTF_8)).doesNotContain("old");
    }

    @Test
    void aFailedDeliveryThatIsUndeliverableHereRaisesTheCountInTheHeaderOnly() throws Exception {
        put("a");
        RawPeer first = peer().consumer("orders", 1);
        first.answerNext(new Modified(true, true, Map.of(ADDED, 2)));
        first.send(new Close()).expect(Close.class);

        RawPeer next = peer().consumer("orders", 1);
        next.expect(Transfer.class);

        assertThat(section(next, Header.class).getDeliveryCount()).isOne();
        assertThat(section(next, MessageAnnotations.class).getValue()).containsEntry(ADDED, 2);
        next.send(new Close()).expect(Close.class);
        assertThat(local().createConsumer(orders).receive(WAIT_MILLIS).getIntProperty("JMSXDeliveryCount"))
                .isOne();
    }

    @Test
    void annotationsAboveTheLimitCloseTheLinkAndKeepTheMessage() throws IOException {
        put("a");
        RawPeer peer = peer().consumer("orders", 1);

        peer.send(new Disposition()
                .setRole(Role.RECEIVER)
                .setFirst(peer.expect(Transfer.class).getDeliveryId())
                .setState(new Modified(false, false, Map.of(ANY, "x".repeat(20_000)))));

        assertThat(peer.expect(Detach.class).getError().getCondition()).isEqualTo(AmqpError.RESOURCE_LIMIT_EXCEEDED);
        assertThat(text(context().createConsumer(orders))).isEqualTo("a");
    }

    @Test
    void transactionalAcquisitionIsRefused() throws IOException {
        put("a");
        RawPeer peer = peer();
        Binary id = declare(peer);

        peer.send(RawPeer.consumerAttach("orders").setHandle(1))
                .send(RawPeer.credit(1).setHandle(1).setProperties(Map.of(Symbol.valueOf("txn-id"), id)));

        assertThat(peer.expect(Detach.class).getError().getCondition()).isEqualTo(AmqpError.NOT_IMPLEMENTED);
    }

    @Test
    void echoIsAnsweredWithTheStateOfTheLink() throws IOException {
        put("a");
        RawPeer consumer = peer().consumer("orders", 5);
        consumer.expect(Transfer.class);
        RawPeer producer = peer().producer("orders");

        // The consumer withdraws its credit as if the transfer were still on its way.
        Flow stopped = consumer.send(RawPeer.credit(0).setEcho(true)).expect(Flow.class);
        Flow granted = producer.send(RawPeer.credit(0).setEcho(true)).expect(Flow.class);

        assertThat(List.of(stopped.getDeliveryCount(), stopped.getLinkCredit())).containsExactly(1L, 0L);
        assertThat(granted.getLinkCredit()).isEqualTo(256);
    }

    @Test
    void theHighestCreditIsNotNegative() throws IOException {
        put("a");

        RawPeer peer = peer().send(RawPeer.consumerAttach("orders"))
                .send(RawPeer.credit(0).setLinkCredit(0xFFFF_FFFFL));

        assertThat(peer.expect(Transfer.class).getDeliveryId()).isZero();
    }

    @Test
    void aDischargeWithAPartialDeliveryClosesTheControlLink() throws IOException {
        RawPeer peer = peer();
        Binary id = declare(peer);
        peer.send(RawPeer.producerAttach("orders").setName("sender").setHandle(1))
                .expect(Flow.class);

        peer.send(peer.nextTransfer().setHandle(1).setMore(true).setState(new TransactionalState().setTxnId(id)), TEXT)
                .send(peer.nextTransfer(), RawPeer.encode(new AmqpValue<>(new Discharge().setTxnId(id))));

        assertThat(peer.expect(Detach.class).getError().getCondition())
                .isEqualTo(TransactionErrors.TRANSACTION_ROLLBACK);
    }

    @Test
    void anErrorClosesALinkWhoseSourceDoesNotSupportRejection() throws IOException {
        RawPeer peer = peer();
        peer.send(RawPeer.producerAttach("")
                        .setTarget(new Coordinator())
                        .setSource(new Source().setOutcomes(Accepted.DESCRIPTOR_SYMBOL)))
                .expect(Flow.class);

        peer.send(
                peer.nextTransfer(),
                RawPeer.encode(new AmqpValue<>(new Discharge().setTxnId(new Binary(new byte[1])))));

        assertThat(peer.expect(Detach.class).getError().getCondition()).isEqualTo(TransactionErrors.UNKNOWN_ID);
    }

    @Test
    void aHandleInUseClosesTheConnection() throws IOException {
        RawPeer peer = peer().producer("orders").send(RawPeer.consumerAttach("orders"));

        assertThat(peer.closeError()).startsWith("amqp:session:handle-in-use");
    }

    @Test
    void theFirstFrameMustBeAnOpen() throws IOException {
        RawPeer peer = socket();
        peer.login("alice", "secret");

        peer.begin(1).header();

        assertThat(peer.closeError()).contains("first frame");
    }
}
