package io.reprise.broker.engine.replay;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.replay.feed.ReplayBatch;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests which copies a replay adds when that depends on their content, on earlier copies or on a trim. */
class ReplayCopiesTest extends ReplayFixture {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());
    private static final ReplayRequest MATCHING_NONE =
            new ReplayRequest(WHOLE_LOG.from(), WHOLE_LOG.to(), 0, "colour = 'red'", false);

    @Test
    void aLastValueQueueKeepsOnlyTheNewestCopyOfSeveralBatches() {
        broker.administration.changeEndpoint(QUEUE, "q", TestVpn.queue().with(Map.of("maxMsgSpoolUsage", 0)), -1);
        List<Message> older = Collections.nCopies(ReplayBatch.MAX_MESSAGES, TestVpn.message("t/a", "older"));
        broker.vpn.commit(new WorkUnit().withPublishes(older)).orThrow();
        broker.publish("t/a", "newest").orThrow();

        start(WHOLE_LOG);
        await(ReplayState.PENDING_COMPLETE);

        assertThat(drainReplay()).containsExactly("newest");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    @Test
    @ExpectsBackgroundError("does not match its checksum")
    void aDamagedMessageIsCopiedWhateverTheSelectorSoThatDeliveryReportsIt() {
        long damaged = broker.publish("t/a", "damaged").orThrow().firstMsgId();
        broker.publish("t/a", "not selected").orThrow();
        Faults.damageBody(broker, damaged);

        start(MATCHING_NONE);
        await(ReplayState.PENDING_COMPLETE);

        assertThat(broker.drain(broker.consume("q"))).isEmpty();
        assertThat(broker.administration.messages(QUEUE, "q").after(0, 10))
                .singleElement()
                .returns(damaged, MessageView::msgId)
                .returns("damaged", MessageView::heldReason);
    }

    @Test
    void aFailedReadIsRepeatedAndNotTakenForDamage() {
        broker.publish("t/a", "not selected").orThrow();
        broker.core().reader().clear();
        broker.script.failNextRead();

        start(MATCHING_NONE);
        broker.awaitIdle();
        broker.backgroundTasks.runAll();

        assertThat(drainReplay()).isEmpty();
    }

    @Test
    void messagesThatWereLoggedWithoutKeysGoToThePartitionOfTheirGroup() {
        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
        broker.change("q", EndpointAttributes.PARTITION_COUNT, 7L);
        Message message = Message.to(TopicName.of("t/a"))
                .property("JMSXGroupID", "123456789")
                .build();
        logWithoutKeys(EncodedMessage.of(message));
        logWithoutKeys(EncodedMessage.of(message));

        start(WHOLE_LOG);
        await(ReplayState.PENDING_COMPLETE);

        int partition = (int) (0xE3069283L % 7); // the CRC-32C of the group
        assertThat(partitions()).containsExactly(partition, partition);
    }

    @Test
    void aSelectorThatIsNoLongerValidKeepsAllMessages() {
        broker.publish("t/a", "kept").orThrow();
        ReplayScope stored = new ReplayScope("TRUE = -1", false);

        // Only an earlier release accepted this selector, so bypass the checks of a request.
        ReplayPlan plan =
                new ReplayPlan(broker.endpointId("q"), "", 0, OptionalLong.empty(), Long.MAX_VALUE, 0, stored, false);
        VpnCore core = broker.core();
        new ReplayDecider(core).start(plan, (before, commitNo) -> Optional.empty());

        assertThat(drainReplay()).containsExactly("kept");
    }

    @Test
    void aTrimBeforeAnUnloggedMessageRemovesTheRestOfItsTransaction() {
        new ReplayLogFixture(broker).filter("t/>");
        WorkUnit unit =
                WorkUnit.publishing(TestVpn.message("t/a", "trimmed")).publish(TestVpn.message("unlogged", "m"));
        long unlogged = broker.vpn.commit(unit).orThrow().firstMsgId() + 1;
        broker.publish("t/a", "kept").orThrow();

        assertThat(broker.administration
                        .replayLog()
                        .trimBefore(new ReplicationGroupMsgId(broker.originBits(), unlogged)))
                .isOne();

        start(WHOLE_LOG.with(ReplayBacklog.DISCARD));
        assertThat(drainReplay()).containsExactly("kept");
    }

    /** Writes a message as the releases did that stored no keys. */
    private void logWithoutKeys(EncodedMessage encoded) {
        broker.core()
                .write(draft -> draft.place(new MessageSlot(
                        0,
                        encoded.message().topic().text(),
                        encoded.sizeBytes(),
                        4,
                        true,
                        true,
                        draft.timeMillis(),
                        0,
                        SubjectPosition.NONE,
                        List.of(),
                        draft.appendContent(encoded.content(), encoded.crc32c()),
                        true,
                        0,
                        false,
                        null)))
                .await()
                .orThrow();
    }

    private List<Integer> partitions() {
        return broker.core().callOnCommitter(state -> {
            List<Integer> partitions = new ArrayList<>();
            Objects.requireNonNull(state.endpoint(broker.endpointId("q")))
                    .forEach((lane, msgId) -> partitions.add(Lanes.partition(lane)));
            return partitions;
        });
    }
}
