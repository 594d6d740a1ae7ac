package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.engine.log.SendsDigest;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SendsCheckTest extends RecoveryFixture {
    private static final BranchId XID = new BranchId(1, new byte[] {1}, new byte[] {1});

    private static Message payment(String body) {
        return Message.to(TopicName.of("payments")).build().withBody(body.getBytes(StandardCharsets.UTF_8));
    }

    private WorkUnit work(int consumed, Message... sends) {
        flows.forEach(ConsumerFlow::close);
        WorkUnit unit = new WorkUnit();
        take("q", consumed).forEach(unit::acknowledge);
        Stream.of(sends).forEach(unit::publish);
        return unit;
    }

    /** Returns the id of the first consumed message. */
    private long commit(int consumed, Message... sends) {
        WorkUnit unit = work(consumed, sends);
        broker.vpn().commit(unit).orThrow();
        return unit.acknowledgements().get(0).msgId();
    }

    private void payEach(String... keys) {
        Stream.of(keys).forEach(key -> commit(1, payment(key)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exchangedKeysAreCountedAcrossRestartsAndTheFirstIsNamed(boolean parallel) {
        publish("q", "a", "b", "c");
        payEach("1", "2", "3");
        long id = recover(new RecoveryOptions(true, parallel, false, 0));

        payEach("1");
        long first = commit(1, payment("3"));
        broker.reopen(VPN);
        payEach("2");
        await(id, RecoveryState.INCOMPLETE);
        broker.reopen(VPN);

        RecoveryStatus status = recoveries().get(id);
        assertThat(status)
                .returns(2L, RecoveryStatus::differingTransactions)
                .returns(first, RecoveryStatus::firstDifferingMsgId)
                .returns(3L, RecoveryStatus::redoneMsgs);
        assertThat(status.reason()).contains("message " + first + " of queue 'q'", "another body", "generated key");
    }

    @ParameterizedTest
    @CsvSource({"1,0,fewer messages", "0,1,more messages"})
    void aSendThatOnlyOneRunMakesDiffers(int before, int after, String reason) {
        publish("q", "a");
        commit(1, Arrays.copyOf(new Message[] {payment("1")}, before));
        long id = recover(RecoveryOptions.DROP_SENDS);

        commit(1, Arrays.copyOf(new Message[] {payment("1")}, after));

        assertThat(await(id, RecoveryState.INCOMPLETE).reason()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "orderId,INCOMPLETE",
        "JMSXGroupID,INCOMPLETE",
        "traceparent,COMPLETE",
        "__AMQ_CID,COMPLETE",
        "JMSXDeliveryCount,COMPLETE"
    })
    void onlyTheApplicationsPropertiesAreCompared(String property, RecoveryState state) {
        publish("q", "a");
        commit(1, payment("").withProperties(Map.of(property, "1")));
        long id = recover(RecoveryOptions.DROP_SENDS);

        commit(1, payment("").withProperties(Map.of(property, "2")).withDeliveryTimeMillis(5));

        assertThat(await(id, state).reason().contains("other properties")).isEqualTo(state == RecoveryState.INCOMPLETE);
    }

    @ParameterizedTest
    @CsvSource({"3,COMPLETE,0", "4,INCOMPLETE,1"})
    void aBatchThatIsRedoneInPartsIsComparedAsAWhole(String lastKey, RecoveryState state, long differing) {
        publish("q", "a", "b", "c");
        commit(3, payment("1"), payment("2"), payment("3"));
        long id = recover(RecoveryOptions.DROP_SENDS);

        payEach("1");
        commit(2, payment("2"), payment(lastKey));

        assertThat(await(id, state).differingTransactions()).isEqualTo(differing);
    }

    private static Message map(String entries) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (String entry : entries.split(" ", -1)) {
            values.put(entry.substring(0, 1), entry.substring(1));
        }
        WireWriter body = new WireWriter(16);
        TypedValues.writeMap(body, values);
        return Message.to(TopicName.of("payments"))
                .body(BodyKind.MAP, body.toByteArray())
                .build();
    }

    @ParameterizedTest
    @CsvSource({"b2 ü3 a1,COMPLETE", "a2 b1 ü3,INCOMPLETE", "a1 b2,INCOMPLETE"})
    void aMapIsComparedWithoutItsOrder(String again, RecoveryState state) {
        publish("q", "a");
        commit(1, map("a1 b2 ü3"));
        broker.reopen(VPN);
        long id = recover(RecoveryOptions.DROP_SENDS);

        commit(1, map(again));

        assertThat(await(id, state).summary().contains("sends matched")).isEqualTo(state == RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @CsvSource({"a3 b4,COMPLETE", "a3 b5,INCOMPLETE", "b4 a3,INCOMPLETE"})
    void mapsOfLevelFourAreStillComparedEvenInParts(String again, RecoveryState state) {
        startWithoutCheckpoints();
        publish("q", "a", "b", "c");
        List<Message> sent = List.of(map("b2 a1"), map("a3 b4"));
        commit(2, sent.get(0), sent.get(1));
        upgradeFrom(new RetiredFormats(4, Map.of(SendsDigest.of(sent, true), SendsDigest.of(sent, false))));
        commit(1, map("a5 b6"));
        long id = recover(RecoveryOptions.DROP_SENDS);

        Stream.of("b2 a1", again, "b6 a5").forEach(entries -> commit(1, map(entries)));

        assertThat(await(id, state).risks()).isEmpty();
    }

    @Test
    void aParallelRedoMayJoinTransactions() {
        publish("q", "a", "b", "c");
        payEach("1");
        commit(2, payment("2"), payment("3"));
        long id = recover(new RecoveryOptions(true, true, false, 0));

        commit(2, payment("1"), payment("2"));
        payEach("3");

        assertThat(await(id, RecoveryState.COMPLETE).reason()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1,COMPLETE,0", "2,INCOMPLETE,1"})
    void aPreparedBranchKeepsItsDigestOverARestartAndCountsOnlyIfItCommits(
            String key, RecoveryState state, long differing) {
        publish("q", "a");
        commitAfterRestart(work(1, payment("1")));
        long id = recover(RecoveryOptions.DROP_SENDS);

        broker.vpn().prepare(XID, work(1, payment("rolled back"))).orThrow();
        broker.vpn().rollbackPrepared(XID).orThrow();
        commitAfterRestart(work(1, payment(key)));

        assertThat(await(id, state))
                .returns(differing, RecoveryStatus::differingTransactions)
                .returns(List.of(), RecoveryStatus::risks);
    }

    private void commitAfterRestart(WorkUnit unit) {
        broker.vpn().prepare(XID, unit).orThrow();
        broker.reopen(VPN);
        broker.vpn().commitPrepared(XID).orThrow();
    }

    @Test
    void aDifferenceAffectsNeitherTheNextRecoveryNorTheCoverageOfLaterPoints() {
        publish("q", "a");
        payEach("1");
        long differing = recover(RecoveryOptions.DROP_SENDS);
        payEach("2");
        await(differing, RecoveryState.INCOMPLETE);
        create("later");

        long id = recover(RecoveryOptions.DROP_SENDS);
        payEach("1");

        await(id, RecoveryState.COMPLETE);
        assertThat(covered()).containsExactly("p", "later");
    }

    @ParameterizedTest
    @CsvSource({"1,COMPLETE,0", "2,INCOMPLETE,1"})
    void aSharedTransactionIsComparedEvenIfTheNextOwnerFoldsItsSlot(String key, RecoveryState state, long differing) {
        publish("q", "a");
        commitSlot(work(1, payment("1")));
        broker.reopen(VPN);
        long id = recover(RecoveryOptions.DROP_SENDS);

        commitSlot(work(1, payment(key)));
        broker.reopen(VPN);

        assertThat(await(id, state))
                .returns(differing, RecoveryStatus::differingTransactions)
                .returns(List.of(), RecoveryStatus::risks);
    }

    @Test
    void aStreamedBodyHasTheDigestOfTheSameBytesInOnePiece() throws IOException {
        Message whole = Message.to(TopicName.queueTopic("dead")).build().withBody(new byte[LargeBody.CHUNK_BYTES + 1]);
        Message streamed = BodyUpload.read(broker.broker().vpn(VPN), whole, whole.openBody());

        assertThat(streamed.largeBody()).isNotNull();
        assertThat(SendsDigest.of(List.of(streamed), true)).isEqualTo(SendsDigest.of(List.of(whole), true));
    }

    @ParameterizedTest
    @CsvSource({"payments,COMPLETE,2", "q,INCOMPLETE,1"})
    void anErasedOutputOrInputIsNoDifference(String topic, RecoveryState state, int redone) {
        publish("q", "a", "b");
        long first = commit(2, payment("1"), payment("2"));
        Erasures erasures = broker.broker().replay().erasures(Caller.management(VPN));
        String erasure = erasures.start(
                        new ErasureCriteria("", topic, topic.equals("q") ? List.of(Long.toString(first)) : List.of()),
                        false,
                        "ann")
                .id();
        soon().until(() -> erasures.find(erasure).orElseThrow().state() == ErasureState.COMPLETE);
        broker.reopen(VPN);
        long id = recover(RecoveryOptions.DROP_SENDS);

        commit(redone, Arrays.copyOf(new Message[] {payment("2"), payment("1")}, redone));

        assertThat(await(id, state).differingTransactions()).isZero();
    }
}
