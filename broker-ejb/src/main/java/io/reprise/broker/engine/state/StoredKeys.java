package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Replaceable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.CheckpointKey.KeyBlockKey;
import io.reprise.broker.engine.state.KeyTable.Kind;
import io.reprise.broker.model.store.KeyBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The durable message keys of a VPN [LOG.md L31]. A group or a replaceable key lasts as long as its message is in its
 * backlog, a duplicate id until an effect forgets it, and the id of a withdrawn or erased message until the replay log is trimmed
 * past it. A logged message also keeps its schedule key until it is acknowledged, withdrawn or trimmed.
 * Changed only by {@link VpnState#apply}, and used only by the committer thread.
 */
public final class StoredKeys {
    /** In place of an endpoint id: all endpoints. */
    public static final long ANYWHERE = KeyIndex.ANYWHERE;

    private static final List<Kind> BACKLOG_KINDS = List.of(Kind.GROUP, Kind.REPLACEABLE);

    private final Map<Long, EndpointState> endpoints;
    private final KeyIndex index;
    private volatile long erasures;

    /** The message that brought a duplicate id, and when it arrived. */
    public record DuplicateId(long msgId, long timeMillis) {}

    StoredKeys(Map<Long, EndpointState> endpoints, RowMarker dirty) {
        this.endpoints = endpoints;
        this.index = new KeyIndex(dirty);
    }

    /** Returns the reference under which the replay log itself holds a message's schedule key. */
    public static AckRef inReplayLog(long msgId) {
        return new AckRef(KeyTable.LOGGED_SCHEDULES.endpointId(), KeyTable.LOGGED_SCHEDULES.generation(), msgId, 0);
    }

    /** Returns the group of a message in a backlog, or 0 if it is not ordered there. */
    public long group(long endpointId, int generation, long msgId) {
        long[] row = index.isEmpty()
                ? null
                : index.rows(new KeyTable(Kind.GROUP, endpointId, generation)).get(msgId);
        return row == null ? 0 : row[1];
    }

    /** Visits the id and group of each ordered message in an inclusive range of a backlog. */
    public void forEachGrouped(
            long endpointId, int generation, long fromMsgId, long throughMsgId, BiConsumer<Long, Long> visitor) {
        index.rows(new KeyTable(Kind.GROUP, endpointId, generation))
                .forEachIn(fromMsgId, throughMsgId, row -> visitor.accept(row[0], row[1]));
    }

    /** Returns the newest message with a key in each backlog of an endpoint, or of all ({@link #ANYWHERE}). */
    public List<Replaceable> replaceable(KeyDigest key, long endpointId) {
        List<Replaceable> found = new ArrayList<>(2);
        index.forNewest(key, endpointId, (table, row) -> {
            AckRef ref = new AckRef(table.endpointId(), table.generation(), row[0], (int) row[3]);
            found.add(new Replaceable(ref, key, row[4], row[5] != 0, row[0] - row[6]));
        });
        return found;
    }

    /** Returns whether a duplicate id is remembered, and arrived after the given time. */
    public boolean hasDuplicateId(KeyDigest id, long afterMillis) {
        boolean[] found = {false};
        index.forNewest(id, KeyTable.DUPLICATE_IDS.endpointId(), (table, row) -> found[0] = row[3] > afterMillis);
        return found[0];
    }

    /** Returns how many of an endpoint's messages are ordered in a group. */
    public long groupedCount(EndpointState endpoint) {
        return count(Kind.GROUP, endpoint);
    }

    /** Returns how many of an endpoint's messages have a last-value or schedule key. */
    public long replaceableCount(EndpointState endpoint) {
        return count(Kind.REPLACEABLE, endpoint);
    }

    private long count(Kind kind, EndpointState endpoint) {
        return endpoint.sumOfBacklogs(backlog ->
                index.rows(new KeyTable(kind, endpoint.id, backlog.number)).size());
    }

    /** Returns how many schedule keys the replay log holds. */
    public int loggedScheduleCount() {
        return index.rows(KeyTable.LOGGED_SCHEDULES).size();
    }

    public int duplicateIdCount() {
        return index.rows(KeyTable.DUPLICATE_IDS).size();
    }

    /** Returns the oldest duplicate id that arrived after the given message, or null. */
    public @Nullable DuplicateId duplicateIdAfter(long msgId) {
        long[] row = index.rows(KeyTable.DUPLICATE_IDS).higher(msgId);
        return row == null ? null : new DuplicateId(row[0], row[3]);
    }

    /** Returns whether a message in the replay log was replaced or cancelled before its delivery time. */
    public boolean isWithdrawn(long msgId) {
        return index.rows(KeyTable.WITHDRAWN).get(msgId) != null;
    }

    /** Returns whether a message in the replay log is erased, or about to be. */
    public boolean isErased(long msgId) {
        return !index.isEmpty() && index.rows(KeyTable.ERASED).get(msgId) != null;
    }

    /** Returns a number that changes whenever messages are erased. Any thread may call it. */
    public long erasures() {
        return erasures;
    }

    public void forEachErased(LongConsumer visitor) {
        index.rows(KeyTable.ERASED).forEach(row -> visitor.accept(row[0]));
    }

    /** Returns whether a message has a last-value or schedule key in a backlog. */
    public boolean isReplaceable(AckRef ref) {
        return index.rows(new KeyTable(Kind.REPLACEABLE, ref.endpointId(), ref.generation()))
                        .get(ref.msgId())
                != null;
    }

    void published(MessageSlot slot) {
        KeyDigest id = slot.keys().duplicateId();
        if (id != null) {
            index.put(KeyTable.DUPLICATE_IDS, slot.msgId(), id.high(), id.low(), slot.spooledTimeMillis());
        }
    }

    void apply(Effect.KeyChange change) {
        if (change instanceof Effect.Grouped grouped) {
            putIfHeld(
                    new KeyTable(Kind.GROUP, grouped.endpointId(), grouped.generation()),
                    grouped.msgId(),
                    grouped.group());
        } else if (change instanceof Replaceable replaceable) {
            AckRef ref = replaceable.ref();
            putIfHeld(
                    new KeyTable(Kind.REPLACEABLE, ref.endpointId(), ref.generation()),
                    ref.msgId(),
                    replaceable.key().high(),
                    replaceable.key().low(),
                    ref.sizeBytes(),
                    replaceable.untilMillis(),
                    replaceable.logged() ? 1 : 0,
                    ref.msgId() - replaceable.rootMsgId());
        } else if (change instanceof Effect.Withdrawn withdrawn) {
            index.put(KeyTable.WITHDRAWN, withdrawn.msgId());
            index.remove(KeyTable.LOGGED_SCHEDULES, withdrawn.msgId());
        } else if (change instanceof Effect.DuplicateIdsForgotten forgotten) {
            index.removeThrough(KeyTable.DUPLICATE_IDS, forgotten.throughMsgId());
        } else if (change instanceof Effect.Erased erased) {
            erase(erased);
        }
    }

    private void erase(Effect.Erased erased) {
        erasures++;
        for (long msgId : erased.msgIds()) {
            index.remove(KeyTable.DUPLICATE_IDS, msgId);
            index.remove(KeyTable.LOGGED_SCHEDULES, msgId);
        }
        for (long msgId : erased.loggedMsgIds()) {
            index.put(KeyTable.ERASED, msgId);
        }
    }

    private void putIfHeld(KeyTable table, long... row) {
        if (holds(table, row[0])) {
            index.put(table, row);
        }
    }

    private boolean holds(KeyTable table, long msgId) {
        if (table.equals(KeyTable.LOGGED_SCHEDULES)) {
            return true;
        }
        Backlog backlog = backlogOf(table);
        return backlog != null && backlog.contains(msgId);
    }

    private @Nullable Backlog backlogOf(KeyTable table) {
        EndpointState endpoint = endpoints.get(table.endpointId());
        return endpoint == null ? null : endpoint.existing(table.generation());
    }

    void removed(Effect.Removed removed) {
        if (index.isEmpty()) {
            return;
        }
        for (Kind kind : BACKLOG_KINDS) {
            KeyTable table = new KeyTable(kind, removed.endpointId(), removed.generation());
            for (long msgId : removed.msgIds()) {
                index.remove(table, msgId);
            }
        }
        if (removed.reason() == Effect.Removal.ACKNOWLEDGED) {
            for (long msgId : removed.msgIds()) {
                index.remove(KeyTable.LOGGED_SCHEDULES, msgId);
            }
        }
    }

    void dropped(Backlog backlog) {
        for (Kind kind : BACKLOG_KINDS) {
            index.discardThrough(new KeyTable(kind, backlog.endpointId, backlog.number), Long.MAX_VALUE);
        }
    }

    void trimmed(long throughMsgId) {
        index.discardThrough(KeyTable.WITHDRAWN, throughMsgId);
        index.discardThrough(KeyTable.ERASED, throughMsgId);
        index.discardThrough(KeyTable.LOGGED_SCHEDULES, throughMsgId);
    }

    /** See {@link KeyIndex#removeDiscarded}. */
    boolean removeDiscarded(RowMarker marker) {
        return index.removeDiscarded(marker);
    }

    /** Removes the recovered keys whose backlog or message a newer checkpoint row shows to be gone. */
    void dropUnknown() {
        for (KeyTable table : index.tables()) {
            if (BACKLOG_KINDS.contains(table.kind()) && !table.equals(KeyTable.LOGGED_SCHEDULES)) {
                dropUnknown(table);
            }
        }
    }

    private void dropUnknown(KeyTable table) {
        Backlog backlog = backlogOf(table);
        if (backlog == null) {
            index.discardThrough(table, Long.MAX_VALUE);
            return;
        }
        LongStream.Builder gone = LongStream.builder();
        index.rows(table).forEach(row -> {
            if (!backlog.contains(row[0])) {
                gone.add(row[0]);
            }
        });
        gone.build().forEach(msgId -> index.remove(table, msgId));
    }

    /** Gives the replay log the schedule keys that an earlier release recorded only for the endpoints. */
    void completeLoggedSchedules(long trimmedThroughMsgId, long lastTimeMillis) {
        for (KeyTable table : index.tables()) {
            if (table.kind() == Kind.REPLACEABLE
                    && table.endpointId() != VpnState.SNAPSHOTS
                    && backlogOf(table) != null) {
                index.rows(table).forEach(row -> {
                    boolean isLoggedSchedule = row[4] > lastTimeMillis && row[5] != 0 && row[0] > trimmedThroughMsgId;
                    if (isLoggedSchedule
                            && replaceable(new KeyDigest(row[1], row[2]), VpnState.SNAPSHOTS).stream()
                                    .noneMatch(known -> known.ref().msgId() >= row[0])) {
                        index.put(KeyTable.LOGGED_SCHEDULES, row[0], row[1], row[2], 0, row[4], 1, 0);
                    }
                });
            }
        }
    }

    void load(KeyBlock block) {
        KeyTable table = new KeyTable(Kind.of(block.kind()), block.endpointId(), block.generation());
        index.load(table, block.base(), block.content());
    }

    /** Returns a checkpoint row. If its content is empty, it must be deleted. */
    KeyBlock copy(String vpn, KeyBlockKey key) {
        KeyTable table = key.table();
        byte[] content = table.encode(index.rows(table), key.base());
        return new KeyBlock(vpn, table.kind().ordinal(), table.endpointId(), table.generation(), key.base(), content);
    }
}
