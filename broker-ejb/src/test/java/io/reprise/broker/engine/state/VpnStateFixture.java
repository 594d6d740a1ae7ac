package io.reprise.broker.engine.state;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.TestSlots;
import io.reprise.broker.engine.state.index.LoggedPart;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A VPN in which a test commits log entries (one row per commit) one by one. Each entry is stored in memory and applied to the
 * state.
 */
final class VpnStateFixture {
    static final String VPN = "v";
    static final int MESSAGE_BYTES = 100;

    private InMemoryVpnStore store = InMemoryVpnStore.create(VPN);
    private VpnState state = new VpnState();
    private CheckpointCopier checkpointCopier = new CheckpointCopier(VPN, state);

    VpnStateFixture() {
        state.apply(1, EntryCodec.decode(EntryCodec.openingHead(1)), 0);
    }

    InMemoryVpnStore store() {
        return store;
    }

    VpnState state() {
        return state;
    }

    CheckpointCopier checkpointCopier() {
        return checkpointCopier;
    }

    /** Commits an entry with these effects and returns its commit number. */
    long commit(Effect... effects) {
        return commit(List.of(), effects);
    }

    /** Applies an entry without storing it, which is faster. A checkpoint must pass it before a {@link #crash}. */
    void applyOnly(List<MessageSlot> messages, Effect... effects) {
        state.apply(state.lastCommitNo() + 1, head(messages, effects), 60, messages.size() * MESSAGE_BYTES);
    }

    private EntryHead head(List<MessageSlot> messages, Effect... effects) {
        long lastId = messages.isEmpty()
                ? state.lastMsgId()
                : messages.get(messages.size() - 1).msgId();
        LoggedPart logged = LoggedPart.of(messages);
        return new EntryHead(
                lastId,
                state.lastTimeMillis() + 1,
                state.log().loggedCount() + logged.messages(),
                state.log().loggedBytes() + logged.sizeBytes(),
                messages,
                List.of(effects));
    }

    long commit(List<MessageSlot> messages, Effect... effects) {
        long commitNo = state.lastCommitNo() + 1;
        EntryHead head = head(messages, effects);
        int bodyBytes = messages.size() * MESSAGE_BYTES;
        store.append(new LogEntry(
                VPN,
                commitNo,
                store.epoch(),
                commitNo,
                0,
                0,
                0,
                0,
                bodyBytes,
                EntryCodec.encode(head),
                new byte[bodyBytes]));
        state.apply(commitNo, head, bodyBytes);
        return commitNo;
    }

    void commitEmpty(int entries) {
        for (int i = 0; i < entries; i++) {
            commit();
        }
    }

    /** Commits {@code count} messages to one endpoint in one entry, and returns its commit number. */
    long publish(long endpoint, int count) {
        List<MessageSlot> messages = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            messages.add(message(state.lastMsgId() + 1 + i, false, endpoint));
        }
        return commit(messages);
    }

    /** Returns an effect that acknowledges messages of {@link #MESSAGE_BYTES} each on an endpoint. */
    static Removed removed(long endpoint, long... msgIds) {
        return new Removed(endpoint, 1, Removal.ACKNOWLEDGED, msgIds, (long) msgIds.length * MESSAGE_BYTES);
    }

    static MessageSlot message(long msgId, boolean logged, long... endpoints) {
        return TestSlots.published(
                msgId,
                "a",
                MESSAGE_BYTES,
                4,
                true,
                logged,
                1,
                0,
                Arrays.stream(endpoints).mapToObj(id -> new Placement(id, 4, 0)).toList(),
                new BodyLocation(null, 0, MESSAGE_BYTES, 0));
    }

    /** Writes checkpoint batches until no dirty rows remain. */
    void checkpoint() {
        do {
            store.writeCheckpoint(checkpointCopier.copy());
            checkpointCopier.batchWritten();
        } while (checkpointCopier.pendingRows() > 0);
    }

    /** Returns the commit number at which recovery would start now. */
    long durableTailFrom() {
        io.reprise.broker.model.store.@Nullable Checkpoint checkpoint = store.checkpoint();
        return checkpoint == null ? 1 : checkpoint.tailFrom();
    }

    /** Deletes the unreferenced entries before the stored {@code tail_from}, and returns their commit numbers. */
    List<Long> reclaim() {
        List<Long> dead = state.entries().unreferenced(durableTailFrom(), Integer.MAX_VALUE);
        store.deleteEntries(dead);
        checkpointCopier.entriesDeleted(dead);
        return dead;
    }

    /** Drops the state, and returns the heap that this frees. Only {@link #crash} may follow. */
    long dropState() {
        long before = ScalingBroker.heapBytes();
        state = new VpnState();
        checkpointCopier = new CheckpointCopier(VPN, state);
        return before - ScalingBroker.heapBytes();
    }

    /** Simulates a crash: a new owner takes over and recovers the state. */
    void crash() {
        store = store.takeOver();
        state = Recovery.recover(store).state();
        checkpointCopier = new CheckpointCopier(VPN, state);
    }
}
