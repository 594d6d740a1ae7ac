package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.mqtt.MessageRecords;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErasurePlacesTest extends ErasureFixture {
    /** The sizes put the commit's bodies into its row, and into an upload. */
    @ParameterizedTest
    @ValueSource(ints = {10, 400_000})
    void neighbourInTheSameCommitStaysWhole(int bytes) {
        String neighbour = "x".repeat(bytes);
        long msgId = commit(WorkUnit.publishing(of(GONE, "t").build())
                .publish(of(KEPT, "t").text(neighbour).build()));
        ErasureView dryRun = dryRun(CUSTOMER);
        assertThat(isStored(GONE)).isTrue();

        ErasureView job = erase(CUSTOMER);

        assertGone();
        assertThat(job.matchedMsgs()).isOne();
        assertThat(places(job))
                .isEqualTo(places(dryRun))
                .isEqualTo(Map.of("backlog", 1L, "replayLog", 1L, "subjectHistory", 1L, "messageHistory", 1L));
        assertThat(broker.administration.replayLog().message(msgId)).isEmpty();
        broker = broker.restarted();
        assertThat(drain("q")).containsExactly(neighbour);
        assertThat(broker.administration
                        .messageHistory(MessageHistoryQuery.correlationId(KEPT))
                        .histories())
                .hasSize(1);
        assertThat(dryRun(CUSTOMER).matchedMsgs()).isZero();
    }

    @Test
    void idOfADeadLetterErasesItsOriginalAndItsExceptions() {
        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 1L);
        publishBoth("t");
        ConsumerSession session = broker.consume("q");
        fail(TestVpn.next(session));
        fail(TestVpn.next(session));
        assertThat(isStored("Cannot bill " + GONE)).isTrue();

        assertThat(places(erase(byId(Collections.min(broker.messageIdsOn(DEAD))))))
                .containsEntry("deadLetter", 1L);

        assertGone();
        assertThat(isStored("Cannot bill " + KEPT)).isTrue();
        assertThat(drain(DEAD)).containsExactly(KEPT);
    }

    @Test
    void largeBodyIsDeleted() {
        broker.publish(LargeMessages.upload(
                        broker.vpn,
                        of(GONE, TopicName.QUEUE_PREFIX + "q")
                                .bytes(new byte[0])
                                .build(),
                        LargeMessages.CHUNKED))
                .orThrow();

        assertThat(places(erase(CUSTOMER))).containsKey("largeBody");

        assertGone();
        assertThat(broker.rows().uploadedBytes()).isZero();
    }

    @Test
    void duplicateIdIsForgottenAndADroppedDuplicateLeavesNoHeader() {
        MessageBuilder message = of(GONE, "t").property(KeyProperties.DUPLICATE_ID, "once");
        publish(message);
        publish(message);

        assertThat(places(erase(CUSTOMER))).containsEntry("keys", 1L);

        assertGone();
        assertThat(broker.core().<Integer>callOnCommitter(state -> state.keys().duplicateIdCount()))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 31})
    void delayedMessageIsErasedBeforeAndAfterItIsDue(int seconds) {
        long msgId = commit(both("t", message -> message.deliveryTimeMillis(broker.clock.millis() + 30_000)));
        pass(seconds);

        assertThat(erase(byId(msgId)).matchedMsgs()).isOne();

        assertGone();
        pass(31);
        assertGone();
        assertThat(drain("q")).containsExactly(KEPT);
    }

    @Test
    void snapshotsAreErasedEvenBeforeTheyAreWritten() {
        publish(of(GONE, "a").retained(true));
        publish(of(KEPT, "b").retained(true));
        broker.vpn
                .live()
                .publish(of(GONE, "c")
                        .retained(true)
                        .deliveryMode(DeliveryMode.DIRECT)
                        .build());
        broker.vpn
                .live()
                .publish(of(GONE, "d")
                        .retained(true)
                        .deliveryMode(DeliveryMode.DIRECT)
                        .deliveryTimeMillis(broker.clock.millis() + 10_000)
                        .build());

        assertThat(places(erase(CUSTOMER))).containsEntry("snapshot", 2L);

        pass(12);
        assertGone();
        assertThat(Stream.of("a", "b", "c", "d")
                        .filter(topic ->
                                broker.vpn.live().snapshot(TopicName.of(topic)).isPresent()))
                .containsExactly("b");
    }

    @Test
    void currentAndFormerWillsAreErased() {
        setWill("first", GONE);
        setWill("second", GONE);
        pass(1);
        setWill("second", KEPT);

        assertThat(places(erase(CUSTOMER))).isEqualTo(Map.of("will", 1L));

        assertGone();
        assertThat(broker.core().sessionRecords().ids()).containsExactly("second");
    }

    private void setWill(String session, String customer) {
        byte[] will = new WireWriter(64)
                .writeVarLong(0)
                .writeBytes(MessageCodec.encode(of(customer, "t").build()))
                .toByteArray();
        commit(new WorkUnit().change(new SessionChange(session, MessageRecords.WILL, will)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sessionLosesItsCopyOfARetainedMessage(boolean named) {
        MessageBuilder message = of(GONE, "a").retained(true);
        long msgId = publish(message);
        commit(new WorkUnit()
                .change(new SessionChange(
                        "device", MessageRecords.RETAINED_COPY + "1/a", MessageCodec.encode(message.build()))));

        erase(named ? byId(msgId) : CUSTOMER);

        assertGone();
    }

    @Test
    void historyOfAMessageThatHasLeftTheLogIsFoundByItsHeader() {
        ReplayLogs.disableIngress(broker);
        publishBoth(TopicName.QUEUE_PREFIX + "q");
        drain("q");
        broker.checkpointWholeLog();
        pass(3);
        assertThat(dryRun(ErasureCriteria.ofSelector("JMSCorrelationID IS NOT NULL AND customer = 'other'"))
                        .matchedMsgs())
                .isZero();

        assertThat(places(erase(ErasureCriteria.ofSelector("JMSCorrelationID = '" + GONE + "'"))))
                .isEqualTo(Map.of("messageHistory", 1L));

        assertGone();
        assertThat(isStored(KEPT)).isTrue();
    }

    @Test
    void historyOfACorrectionGoesWithThatOfItsOriginal() {
        long msgId = publish(of(GONE, "t"));
        broker.administration.messages(EndpointKind.QUEUE, "q").deadLetter("");
        EndpointMessages dead = broker.administration.messages(EndpointKind.QUEUE, DEAD);
        dead.editAndRetry(dead.after(0, 1).get(0).msgId(), GONE + " again");
        try (var flow = broker.bind("q");
                ConsumerSession session = flow.openSession()) {
            fail(TestVpn.next(session));
        }

        erase(byId(msgId));

        assertThat(broker.administration
                        .messageHistory(MessageHistoryQuery.msgId(msgId))
                        .histories())
                .singleElement()
                .asString()
                .contains("Failed on queue 'q'")
                .doesNotContain(GONE);
    }

    @Test
    void messageMustMeetAllCriteria() {
        publishBoth("t");
        publishBoth("other");

        assertThat(erase(new ErasureCriteria(CUSTOMER.selector(), "other", List.of()))
                        .matchedMsgs())
                .isOne();

        assertThat(drain("q")).containsExactly(GONE, KEPT);
    }

    @Test
    void damagedEntryIsCounted() {
        publishBoth("other");
        long commitNo = broker.lastCommitNo();
        publishBoth("t");
        broker.rows().flipHeadBit(commitNo);

        assertThat(erase(CUSTOMER).unreadable()).isOne();

        assertThat(drain("q")).containsExactly(KEPT);
    }
}
