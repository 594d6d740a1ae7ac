package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.engine.store.DiskBound;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The database holds at most twice the bytes of the messages that are still needed, plus a constant, however the others were
 * removed [LOG.md L16]. An entry is one commit's row, and an upload holds a large transaction's bodies in separate rows.
 */
class DiskBoundTest extends DiskBoundFixture {
    @ParameterizedTest
    @CsvSource({"200000,false", "400000,false", "200000,true", "400000,true"})
    void aSmallMessageDoesNotKeepTheLargeOneOfItsTransactionOnDisk(int size, boolean restart) {
        commitRounds(i -> documentAndNote(size, i));
        assertBound();

        broker.drain(broker.consume("documents"));
        if (restart) {
            broker.backgroundTasks.runCheckpoint();
            broker = broker.restarted();
        }

        assertBoundAndNotes();
    }

    @Test
    void anIdleBrokerKeepsNoConsumedMessage() {
        commitRounds(i -> WorkUnit.publishing(document(UPLOADED)));
        broker.drain(broker.consume("documents"));

        assertThat(assertBound().storedBytes()).isLessThan(1_000);
    }

    @Test
    void theLastEntryIsEmptiedBecauseItCannotBeDeleted() {
        broker.publish("unrouted", "x".repeat(2_000_000)).orThrow();
        long last = broker.lastCommitNo();

        assertBound();

        broker = broker.restarted();
        assertThat(broker.rows().openingCommitNo()).isEqualTo(last + 1);
    }

    @Test
    void aLargeTransactionShrinksAsItIsConsumed() {
        WorkUnit unit = new WorkUnit();
        List<String> texts =
                IntStream.range(0, 60).mapToObj(i -> i + "x".repeat(INLINE)).toList();
        texts.forEach(text -> unit.publish(message("documents", text)));
        broker.vpn.commit(unit).orThrow();
        ConsumerSession session = broker.consume("documents");

        for (int i = 0; i < texts.size(); i++) {
            var delivery = next(session);
            assertThat(TestVpn.text(delivery).equals(texts.get(i))).isTrue();
            broker.acknowledge(delivery);
            if (i % 12 == 11) {
                assertBound();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void aDeadLetterKeepsOnlyItsOwnBody(int size) {
        broker.createQueue("dead");
        broker.change("notes", EndpointAttributes.DEAD_MSG_QUEUE, "dead");
        commitRounds(i -> documentAndNote(size, i));
        assertThat(messages("notes").deadLetter("")).isEqualTo(ROUNDS);
        messages("documents").delete("");
        assertBound();

        messages("dead").retry("");

        assertBoundAndNotes();
    }

    @ParameterizedTest
    @CsvSource({"200000,true", "400000,true", "200000,false", "400000,false"})
    void completedBranchIsFreedAlthoughASmallMessageSharesItsEntry(int size, boolean commit) {
        for (int i = 0; i < ROUNDS; i++) {
            BranchId branch = branch(i);
            prepareInOneEntry(branch, WorkUnit.publishing(document(size)), WorkUnit.publishing(note(i)));
            assertBound();
            (commit ? broker.vpn.commitPrepared(branch) : broker.vpn.rollbackPrepared(branch)).orThrow();
        }
        broker.drain(broker.consume("documents"));

        assertBoundAndNotes();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void aBranchInDoubtKeepsOnlyItsOwnMessages(int size) {
        for (int i = 0; i < ROUNDS; i++) {
            prepareInOneEntry(branch(i), WorkUnit.publishing(note(i)), WorkUnit.publishing(document(size)));
        }
        broker.drain(broker.consume("documents"));
        assertBound();

        broker = broker.restarted();
        IntStream.range(0, ROUNDS)
                .forEach(i -> broker.vpn.commitPrepared(branch(i)).orThrow());

        assertBoundAndNotes();
    }

    @Test
    void replacedSnapshotsAreFreedWhileOthersInTheirEntryRemain() {
        commitRounds(i -> new WorkUnit()
                .publish(retained("large", "x".repeat(UPLOADED)))
                .publish(retained("small/" + i, "note " + i)));

        assertBound();

        broker = broker.restarted();
        assertThat(broker.vpn
                        .live()
                        .snapshot(TopicName.of("small/3"))
                        .orElseThrow()
                        .message()
                        .body())
                .asString()
                .isEqualTo("note 3");
    }

    @Test
    void aFilteredReplayLogKeepsOnlyItsTopics() {
        broker.administration.createReplayLog("log", replayLog().with(ReplayLogAttributes.TOPIC_FILTER_ENABLED, true));
        broker.administration.addReplayLogFilter("log", TopicFilter.of("notes"));
        commitRounds(i -> documentAndNote(UPLOADED, i));
        broker.drain(broker.consume("documents"));
        broker.drain(broker.consume("notes"));
        assertBound();

        broker = broker.restarted();
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "notes", ReplayRequest.from(new ReplayStart.Beginning()));

        ConsumerSession session = broker.consume("notes");
        for (int i = 0; i < ROUNDS; i++) {
            var delivery = next(session);
            assertThat(TestVpn.text(delivery)).isEqualTo("note " + i);
            broker.acknowledge(delivery);
        }
    }

    @Test
    void aDelayedMessageDoesNotKeepADeletedQueuesMessages() {
        long due = broker.clock.millis() + 60_000;
        commitRounds(i -> new WorkUnit()
                .publish(document(UPLOADED))
                .publish(Message.to(TopicName.of("notes"))
                        .text("note " + i)
                        .deliveryTimeMillis(due)
                        .build()));
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "documents", -1);
        assertBound();
        broker = broker.restarted();
        assertThat(TestVpn.nextText(broker.consume("notes"))).isNull();

        broker.clock.advance(Duration.ofMinutes(1));

        assertBoundAndNotes();
    }

    @Test
    void droppedDuplicatesLeaveNothingInAnUpload() {
        Message stamped = Message.to(TopicName.of("documents"))
                .text("x".repeat(UPLOADED))
                .publisher(new PublisherStamp("publisher", 1))
                .build();
        broker.publish(stamped).orThrow();

        commitRounds(i -> WorkUnit.publishing(stamped));
        commitRounds(i -> new WorkUnit().publish(note(i)).publish(stamped));

        assertBoundAndNotes();
    }

    @Test
    void aStoredMessageListsOnlyTheEndpointsThatStillHaveIt() {
        IntStream.range(0, 100).forEach(i -> broker.createQueue("copy" + i, "notes"));
        commitRounds(i -> WorkUnit.publishing(note(i)));
        IntStream.range(0, 100).forEach(i -> broker.administration.deleteEndpoint(EndpointKind.QUEUE, "copy" + i, -1));
        broker.publish("unrouted", "x".repeat(UPLOADED)).orThrow();

        assertBound();

        assertThat(broker.rows().log()).allMatch(entry -> entry.head().length < 100);
        assertBoundAndNotes();
    }

    @ParameterizedTest
    @CsvSource({
        "UPLOAD,NOT_DONE",
        "REWRITE_ENTRY,NOT_DONE",
        "REWRITE_ENTRY,DONE_UNKNOWN",
        "DELETE_UPLOADS,NOT_DONE",
        "WRITE_CHECKPOINT,DONE_UNKNOWN"
    })
    void aFailedStepOfARewriteIsCompletedWithOrWithoutARestart(Call call, Fault fault) {
        for (boolean restart : List.of(false, true)) {
            String kept = "k".repeat(UPLOADED);
            commitRounds(i -> new WorkUnit().publish(document(3 * UPLOADED)).publish(message("notes", kept)));
            assertBound();
            broker.drain(broker.consume("documents"));

            broker.rows().failNext(call, fault);
            for (int run = 0; run < 5 && broker.rows().willFail(call); run++) {
                broker.backgroundTasks.runAll();
            }
            assertThat(broker.rows().willFail(call)).isFalse();
            broker = restart ? broker.restarted() : broker;

            assertThat(assertBound().storedBytes()).isLessThan(ROUNDS * (UPLOADED + 10_000L));
            broker = broker.restarted();
            assertThat(broker.drain(broker.consume("notes"))).hasSize(ROUNDS).allMatch(kept::equals);
        }
    }

    @Test
    void entriesWrittenByAnEarlierVersionAreMeasuredAndCompacted() {
        commitRounds(i -> documentAndNote(UPLOADED, i));
        broker.drain(broker.consume("documents"));
        broker.checkpointWholeLog();
        broker.close();
        Checkpoint checkpoint = Objects.requireNonNull(broker.rows().checkpoint());
        checkpoint.historyFloor(Checkpoint.NO_HISTORY_FLOOR);
        broker.rows()
                .writeCheckpoint(new CheckpointBatch(
                        checkpoint, List.of(firstBlockInFormat2()), List.of(), List.of(), List.of()));

        broker = broker.restarted();

        assertBoundAndNotes();
    }

    private EntryBlock firstBlockInFormat2() {
        WireWriter out = new WireWriter(4_096).writeByte(2).writeInt(0);
        long previous = 0;
        long next = 1;
        for (LogEntry entry : broker.rows().log().subList(0, CommitBlock.ENTRIES - 1)) {
            List<MessageSlot> slots = EntryCodec.decode(entry.head()).messages();
            boolean uploads = slots.stream().anyMatch(slot -> slot.body().upload() != null);
            out.writeByte(entry.commitNo() == 1 ? 3 : uploads ? 5 : 1).writeVarLong(next - previous);
            out.writeVarInt(slots.size()).writeVarInt(entry.bodyBytes());
            previous = next;
            next += slots.size();
        }
        return new EntryBlock("default", 0, out.toByteArray());
    }

    /**
     * Commits a publish and an XA prepare in one entry. The publish comes first, so compacting it away moves the branch's bodies.
     */
    private void prepareInOneEntry(BranchId branch, WorkUnit prepared, WorkUnit published) {
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome publishing = broker.vpn.submit(published);
        var preparing =
                broker.inBackground(() -> broker.vpn.prepare(branch, prepared).orThrow());
        broker.awaitQueuedOperations(2);
        gate.open();
        publishing.await().orThrow();
        assertThat(preparing).succeedsWithin(TestVpn.SOON);
    }

    private DiskBound assertBound() {
        return Storage.assertBound(broker);
    }

    private void assertBoundAndNotes() {
        assertBound();
        List<String> notes = new ArrayList<>();
        IntStream.range(0, ROUNDS).forEach(i -> notes.add("note " + i));
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("notes"))).isEqualTo(notes);
    }

    private EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    private static WorkUnit documentAndNote(int size, int i) {
        return new WorkUnit().publish(document(size)).publish(note(i));
    }

    private static Message document(int size) {
        return message("documents", "x".repeat(size));
    }

    private static Message note(int i) {
        return message("notes", "note " + i);
    }

    private static Message retained(String topic, String text) {
        return Message.to(TopicName.of(topic)).text(text).retained(true).build();
    }

    private static BranchId branch(int i) {
        return new BranchId(1, new byte[] {(byte) i}, new byte[] {1});
    }
}
