package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.LaneVisitor;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.state.BacklogRoles.Role;
import io.reprise.broker.engine.state.CheckpointKey.TotalKey;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.ReplayFailure;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of an endpoint: its backlogs, quota usage, attempt counts and replay. Unless stated otherwise,
 * methods consider only the messages being delivered (<em>live</em>), not the old backlog that a replay has <em>set
 * aside</em>, or the new messages that it <em>postpones</em>. A <em>generation</em> is the number of a
 * {@link Backlog}. Changed only by {@link VpnState#apply}, and used only by the committer thread.
 */
public final class EndpointState {
    /** Format 1 has no {@link ReplayOutcome}, and omits trailing defaults. */
    private static final int FORMAT = 2;

    final long id;
    private final Backlogs backlogs;
    private final SpoolBytes bytes = new SpoolBytes();
    private final StoredHorizons horizons = new StoredHorizons();
    private final SpoolTotals totals;
    private final RowMarker dirty;
    private final List<WeakReference<LongConsumer>> removalWatchers = new ArrayList<>(0);
    private EndpointReplay replay = EndpointReplay.NONE;
    private long replaySkippedMessages;
    private UnconsumedCopies unconsumed = UnconsumedCopies.NONE;
    private ReplayOutcome outcome = ReplayOutcome.NONE;
    private long totalAsOf;
    private long reservedMessages;
    private long reservedBytes;
    /** Whether the endpoint has changed since {@link #takeSummary} was last called. */
    private boolean changed;

    EndpointState(long id, SpoolTotals totals, RowMarker dirty) {
        this.id = id;
        this.backlogs = new Backlogs(id, dirty);
        this.totals = totals;
        this.dirty = dirty;
    }

    public long id() {
        return id;
    }

    /** Returns the backlog that holds, or would hold, the message. Acknowledgements carry it [LOG.md L22]. */
    public int generationOf(long msgId) {
        return backlogs.generationOf(msgId);
    }

    /** Like {@link #generationOf}, for the message itself rather than a replay's copy of it. */
    public int publishedGenerationOf(long msgId) {
        return backlogs.roles().backlogFor(msgId);
    }

    /** Returns the live backlogs, except that of a replay's copies, by the first id of their range. */
    public Map<Long, Integer> liveRanges() {
        return backlogs.roles().ranges(Role.LIVE);
    }

    /** Like {@link #liveRanges}, for the set-aside backlogs. */
    public Map<Long, Integer> setAsideRanges() {
        return backlogs.roles().ranges(Role.SET_ASIDE);
    }

    /** Returns how many of the live messages are {@link MergedMessages}. Like their backlog, they use no quota until the replay ends. */
    public long mergedMessages() {
        return backlogs.merged().count();
    }

    /** Returns the number of messages, including those in flight or in doubt. */
    public long messages() {
        return backlogs.messages(Role.LIVE);
    }

    /** Returns the number of messages that are restored if the replay fails. */
    public long setAsideMessages() {
        return backlogs.messages(Role.SET_ASIDE);
    }

    /** Returns the number of new messages that wait for the replay to end. */
    public long postponedMessages() {
        return backlogs.messages(Role.POSTPONED);
    }

    Holdings holdings() {
        return new Holdings(
                messages(),
                setAsideMessages() - backlogs.copiedOriginals(),
                postponedMessages(),
                0,
                reservedMessages,
                sizeBytes() + setAsideBytes() + postponedBytes() + reservedBytes);
    }

    /** Returns the number of live and postponed messages, which count towards the VPN's total. */
    long spooledMessages() {
        return messages() + postponedMessages();
    }

    /** Returns the number of messages with any role, except a replay's copies. */
    public long publishedMessages() {
        return spooledMessages() + setAsideMessages() - replayedMessages();
    }

    /** Returns whether a backlog with any role holds the message itself, rather than a replay's copy of it. */
    public boolean holdsPublished(long msgId) {
        return backlogs.holding(backlogs.roles().backlogFor(msgId), msgId) != null;
    }

    /** Returns the quota usage of the live messages. */
    public long sizeBytes() {
        return bytes.live();
    }

    public long setAsideBytes() {
        return bytes.bytesOf(Role.SET_ASIDE, false);
    }

    public long postponedBytes() {
        return bytes.postponed();
    }

    /** Returns the number of messages that prepared XA branches will add. */
    public long reservedMessages() {
        return reservedMessages;
    }

    /** Returns the quota that prepared XA branches have reserved. */
    public long reservedBytes() {
        return reservedBytes;
    }

    public EndpointReplay replay() {
        return replay;
    }

    /** Returns how many logged messages the last replay could not read. */
    public long replaySkippedMessages() {
        return replaySkippedMessages;
    }

    ReplayOutcome outcome() {
        return outcome;
    }

    UnconsumedCopies unconsumed() {
        return unconsumed;
    }

    /** Returns the number of copies from a running replay that are on the endpoint. */
    public long replayedMessages() {
        return backlogs.replayedMessages();
    }

    /** Returns whether the running replay added this message. */
    public boolean isCopy(long msgId) {
        return backlogs.isCopy(msgId);
    }

    /** Returns a message's durable count of delivery attempts. */
    public int attempts(long msgId) {
        return backlogs.note(msgId).attempts();
    }

    /** Returns the number of the attempt that the log marks as in progress, or 0 [LOG.md L24]. */
    public int presented(long msgId) {
        return backlogs.note(msgId).presented();
    }

    /** Returns the earliest delivery time, in epoch milliseconds; 0 means immediately. */
    public long delayedUntilMillis(long msgId) {
        return backlogs.note(msgId).delayedUntilMillis();
    }

    /** Returns a replayed copy's expiration time, in epoch milliseconds; 0 if it never expires or is not a copy. */
    public long expirationMillis(long msgId) {
        return backlogs.note(msgId).expirationMillis();
    }

    /** Like {@link #attempts(long)}, for a message in a given backlog with any role. */
    public int attempts(int generation, long msgId) {
        return existing(generation) == null
                ? 0
                : backlogs.note(generation, msgId).attempts();
    }

    /** Like {@link #presented(long)}, for a message in a given backlog with any role. */
    public int presented(int generation, long msgId) {
        return existing(generation) == null
                ? 0
                : backlogs.note(generation, msgId).presented();
    }

    /** Returns the id of the original whose body a moved message shares, or 0 [LOG.md L13]. */
    public long rootOf(int generation, long msgId) {
        return backlogs.note(generation, msgId).rootMsgId();
    }

    /** Like {@link #forEachPublished}, for the messages that were retried, moved or copied here, each with the id of its original. */
    public long forEachAlias(long fromMsgId, long throughMsgId, BiConsumer<Long, Long> visitor) {
        long next = Long.MAX_VALUE;
        for (int number : backlogs.published()) {
            next = Math.min(next, forEachNoteIn(number, fromMsgId, throughMsgId, (msgId, note) -> {
                if (note.rootMsgId() != 0 && holdsPublished(msgId)) {
                    visitor.accept(msgId, note.rootMsgId());
                }
            }));
        }
        return next;
    }

    /** Returns the id up to which messages of this priority may be delivered without a prior database write [LOG.md L24]. */
    public long horizon(int priority) {
        return horizons.reserved(priority);
    }

    /** Returns the id up to which messages without a {@link Note} may have had an unrecorded delivery [LOG.md L24]. */
    public long suspectUpTo(int priority) {
        return horizons.suspect(priority);
    }

    /** Visits every message whose delivery the log records as in progress, including set-aside ones. */
    public void forEachPresented(PresentedVisitor visitor) {
        backlogs.forEachPresented(visitor);
    }

    public boolean contains(long msgId) {
        return backlogs.isLive(msgId);
    }

    /** Returns whether the message is in this backlog, and the backlog is live. */
    public boolean contains(int generation, long msgId) {
        return backlogs.contains(Role.LIVE, generation, msgId);
    }

    /** Returns whether the message is set aside in this backlog, as one delivered before a replay is. */
    public boolean isSetAside(int generation, long msgId) {
        return backlogs.contains(Role.SET_ASIDE, generation, msgId);
    }

    /** Returns whether a whole backlog is set aside, although some of its messages may be {@link MergedMessages}. */
    public boolean isSetAside(int generation) {
        return backlogs.roles().roleOf(generation) == Role.SET_ASIDE;
    }

    /** Returns whether any backlog contains the message, whatever its role. If so, it must stay stored. */
    public boolean holds(long msgId) {
        return backlogs.containsInAny(msgId);
    }

    /** Returns the backlogs that contain the message or a replay's copy of it, whatever their role. */
    public IntStream generationsHolding(long msgId) {
        return IntStream.of(backlogs.roles().backlogFor(msgId), backlogs.roles().replayed())
                .filter(number -> backlogs.holding(number, msgId) != null);
    }

    /** Returns the generation in which a message is set aside, or 0 if it is not. */
    public int setAsideIn(long msgId) {
        int number = backlogs.roles().backlogFor(msgId);
        return number != 0 && isSetAside(number, msgId) ? number : 0;
    }

    /** Returns the lowest id, or 0 if the endpoint is empty. */
    public long firstMsgId() {
        return backlogs.firstMsgId(Role.LIVE);
    }

    /** Returns the lowest id in the set-aside backlogs, or 0 if there is none. */
    public long firstSetAsideMsgId() {
        return backlogs.firstMsgId(Role.SET_ASIDE);
    }

    /** Returns the lowest postponed id, or 0 if there is none. */
    public long firstPostponedMsgId() {
        return backlogs.firstMsgId(Role.POSTPONED);
    }

    /** Returns the highest id, or 0 if the endpoint is empty. */
    public long lastMsgId() {
        return backlogs.lastMsgId();
    }

    /** Visits every message with its {@link Lane}, in ascending id order within each lane. */
    public void forEach(LaneVisitor visitor) {
        backlogs.forEachLive(visitor);
    }

    public void forEach(int generation, LaneVisitor visitor) {
        backlogs.forEach(generation, visitor);
    }

    /** Visits the ids in a range that {@link #holdsPublished}. Returns the lowest one above it, or {@link Long#MAX_VALUE}. */
    public long forEachPublished(long fromMsgId, long throughMsgId, LongConsumer visitor) {
        long next = Long.MAX_VALUE;
        for (int number : backlogs.published()) {
            next = Math.min(next, forEachIn(number, fromMsgId, throughMsgId, (lane, msgId) -> visitor.accept(msgId)));
        }
        return next;
    }

    /** Visits a backlog's ids in an inclusive range, lane by lane. Returns the lowest one above it, or {@link Long#MAX_VALUE}. */
    public long forEachIn(int generation, long fromMsgId, long throughMsgId, LaneVisitor visitor) {
        Backlog backlog = existing(generation);
        return backlog == null ? Long.MAX_VALUE : backlog.forEachIn(fromMsgId, throughMsgId, visitor);
    }

    /** Like {@link #forEachIn}, for the ids that have a note, in ascending order. */
    public long forEachNoteIn(int generation, long fromMsgId, long throughMsgId, BiConsumer<Long, Note> visitor) {
        Backlog backlog = existing(generation);
        return backlog == null ? Long.MAX_VALUE : backlog.notes().forEachIn(fromMsgId, throughMsgId, visitor);
    }

    /** Returns the generations of all backlogs except that of a replay's copies, whatever their role. */
    public List<Integer> publishedGenerations() {
        return backlogs.published();
    }

    /** Returns the backlogs whose bytes are counted together with this one's; see {@link #bytesOfRole}. */
    List<Integer> generationsOfRole(int generation) {
        return isReplayed(generation)
                ? List.of(generation)
                : publishedGenerations().stream()
                        .filter(other -> backlogs.roles().roleOf(other)
                                == backlogs.roles().roleOf(generation))
                        .toList();
    }

    /** Returns the bytes of all backlogs with this one's role. A replay's copies are counted separately. */
    public long bytesOfRole(int generation) {
        Role role = backlogs.roles().roleOf(generation);
        return role == null ? 0 : bytes.bytesOf(role, isReplayed(generation));
    }

    /** Visits a lane's ids in ascending order, starting at {@code from}, until the visitor returns false. */
    public void forEachInLane(int number, long from, IdVisitor visitor) {
        backlogs.forEachInLane(number, from, visitor);
    }

    /** Returns the numbers of the non-empty lanes. */
    public int[] laneNumbers() {
        return backlogs.laneNumbers();
    }

    /**
     * Reports the id of each message that is removed, for as long as something else refers to the watcher. The whole backlogs that a replay
     * sets aside or drops are not reported.
     */
    public void watchRemovals(LongConsumer watcher) {
        removalWatchers.removeIf(each -> each.get() == null);
        removalWatchers.add(new WeakReference<>(watcher));
    }

    // ---- queries for starting a replay ----

    /** Returns the highest id that {@link #holdsPublished}, or 0. */
    public long lastPublishedMsgId() {
        return backlogs.published().stream()
                .mapToLong(number -> backlogs.getOrCreate(number).lastMsgId())
                .max()
                .orElse(0);
    }

    /** Returns the highest backlog generation so far. */
    public int lastGeneration() {
        return backlogs.roles().last();
    }

    /** Returns the empty backlogs that are live, or would be if the replay failed. A new replay drops them. */
    public List<Integer> emptyBacklogs() {
        return backlogs.published().stream()
                .filter(number -> backlogs.getOrCreate(number).messages() == 0)
                .toList();
    }

    // ---- loading ----

    void loadTotal(long loadedBytes, byte[] loadedHorizons, byte[] loadedReplay, long asOf) {
        horizons.load(loadedHorizons);
        bytes.load(loadedBytes);
        totalAsOf = asOf;
        if (loadedReplay.length > 0) {
            WireReader in = new WireReader(loadedReplay);
            int format = in.readByte();
            if (format < 1 || format > FORMAT) {
                throw new MalformedWireException("replay of format " + format + ", known: 1 to " + FORMAT);
            }
            backlogs.roles().load(in);
            replay = EndpointReplay.load(in);
            bytes.load(in);
            replaySkippedMessages = in.hasMore() ? in.readVarLong() : 0;
            replay = in.hasMore() ? replay.withScope(ReplayScope.read(in)) : replay;
            unconsumed = UnconsumedCopies.load(in);
            outcome = format == 1 ? ReplayOutcome.NONE : ReplayOutcome.load(in);
            in.requireEnd();
        }
    }

    /** Serialises the replay state for the checkpoint row. The result is empty if the endpoint was never replayed. */
    byte[] serializeReplay() {
        if (replay == EndpointReplay.NONE) {
            return new byte[0];
        }
        WireWriter out = new WireWriter(256);
        out.writeByte(FORMAT);
        backlogs.roles().serialize(out);
        replay.serialize(out);
        bytes.serialize(out);
        out.writeVarLong(replaySkippedMessages);
        replay.scope().write(out);
        unconsumed.appendTo(out);
        outcome.appendTo(out);
        return out.toByteArray();
    }

    /** Returns or creates a row's backlog. Whether it still exists is known only at the end of recovery. */
    Backlog backlogForLoad(int number) {
        return backlogs.getOrCreate(number);
    }

    /** Drops the backlogs that were loaded from stale rows, and derives the counts that are not stored. */
    void endRecovery() {
        backlogs.dropUnknown();
        backlogs.recountCopiedOriginals();
        backlogs.merged().reset(replay);
    }

    // ---- applying effects ----

    private void markChanged() {
        if (!changed) {
            changed = true;
            totals.markChanged(this);
        }
    }

    /** Returns the current summary, and resets the changed flag. */
    EndpointSummary takeSummary() {
        changed = false;
        return EndpointSummary.of(this);
    }

    /**
     * Adds a published message.
     *
     * @return false if its backlog has since been dropped, which the checkpointed totals already reflect
     */
    boolean place(int lane, long msgId, int messageBytes, long commitNo) {
        int number = backlogs.roles().backlogFor(msgId);
        if (number == 0) {
            return false;
        }
        long added = backlogs.getOrCreate(number).add(lane, msgId, commitNo);
        if (backlogs.roles().roleOf(number) != Role.SET_ASIDE) {
            totals.addMessages(added);
        }
        addBytes(number, messageBytes, commitNo);
        return true;
    }

    boolean remove(int generation, long msgId, long commitNo) {
        long mergedBefore = mergedMessages();
        if (!backlogs.remove(generation, msgId, commitNo)) {
            return false;
        }
        markChanged();
        long merged = mergedMessages() - mergedBefore;
        boolean wasSetAside = isSetAside(generation);
        totals.addMessages(merged - (wasSetAside ? 0 : 1));
        if (!wasSetAside || merged < 0) {
            reportRemoval(msgId);
        }
        return true;
    }

    private void reportRemoval(long msgId) {
        for (int i = 0; i < removalWatchers.size(); i++) {
            LongConsumer watcher = removalWatchers.get(i).get();
            if (watcher != null) {
                watcher.accept(msgId);
            }
        }
    }

    /** Adds a signed number of bytes to a backlog's usage. */
    void addBytes(int generation, long added, long commitNo) {
        markChanged();
        Role role = backlogs.roles().roleOf(generation);
        if (commitNo > totalAsOf && role != null) {
            bytes.add(role, isReplayed(generation), added);
            totals.addBytes(role == Role.SET_ASIDE ? 0 : added);
        }
        dirty.mark(new TotalKey(id));
    }

    void setAttempts(int generation, long msgId, int attempts, long delayedUntilMillis, long commitNo) {
        changeNote(generation, msgId, commitNo, note -> note.withAttempts(attempts, delayedUntilMillis));
    }

    void setPresented(int generation, long msgId, int attempt, long commitNo) {
        changeNote(generation, msgId, commitNo, note -> note.presented(attempt));
    }

    void delay(int generation, long msgId, long untilMillis, long commitNo) {
        changeNote(generation, msgId, commitNo, note -> note.withDelay(untilMillis));
    }

    void setStrikes(int generation, long msgId, int strikes, long commitNo) {
        changeNote(generation, msgId, commitNo, note -> note.withStrikes(strikes));
    }

    /** Returns how many messages, with any role, have a {@link Note}. */
    public long noteCount() {
        return sumOfBacklogs(backlog -> backlog.notes().size());
    }

    /** Returns how many messages, with any role, have a time to live. */
    public long expiringCount() {
        return sumOfBacklogs(Backlog::expiringMessages);
    }

    /** Returns how many lanes the backlogs have beyond their first few. Each partition has its own. */
    public long laterLaneCount() {
        return sumOfBacklogs(Backlog::laterLanes);
    }

    long sumOfBacklogs(ToLongFunction<Backlog> counter) {
        long count = 0;
        for (Backlog backlog : backlogs.all()) {
            count += counter.applyAsLong(backlog);
        }
        return count;
    }

    public Note note(long msgId) {
        return backlogs.note(msgId);
    }

    /** Records that a moved message shares the body of an original. */
    void setRoot(long msgId, long rootMsgId, long commitNo) {
        changeNote(backlogs.roles().backlogFor(msgId), msgId, commitNo, note -> note.withRoot(rootMsgId));
    }

    private void changeNote(int generation, long msgId, long commitNo, UnaryOperator<Note> update) {
        Backlog backlog = backlogs.holding(generation, msgId);
        if (backlog != null) {
            backlog.notes().change(msgId, commitNo, update);
        }
    }

    void reserveHorizon(int priority, long msgId, long commitNo) {
        if (commitNo > totalAsOf) {
            horizons.reserve(priority, msgId);
            dirty.mark(new TotalKey(id));
        }
    }

    /** Handles a takeover: messages within the {@link StoredHorizons}, and replayed copies, may have been delivered. */
    void markHorizonsSuspect(long commitNo) {
        if (commitNo <= totalAsOf) {
            return;
        }
        if (horizons.markReservedSuspect()) {
            dirty.mark(new TotalKey(id));
        }
        if (replay.state().isRunning() && replay.suspectMsgId() != replay.cursorMsgId()) {
            replay = replay.suspected();
            markChanged();
            dirty.mark(new TotalKey(id));
        }
    }

    /** Handles a clean stop, at which no delivery was in flight. */
    void resetHorizons(long commitNo) {
        if (commitNo > totalAsOf && horizons.resetReserved()) {
            dirty.mark(new TotalKey(id));
        }
    }

    void reserve(long messages, long sizeBytes) {
        markChanged();
        reservedMessages += messages;
        reservedBytes += sizeBytes;
        totals.addReservedBytes(sizeBytes);
    }

    /** Starts a replay, and drops the empty backlogs that {@code start} lists. */
    void startReplay(ReplayStarted start, long commitNo) {
        if (commitNo <= totalAsOf) {
            return;
        }
        if (replay.state().isRunning()) { // A log repair discarded the commit that ended the previous replay.
            endReplay(
                    new ReplayEnded(id, replay.generation(), ReplayFailure.FAILED, start.timeMillis()),
                    start.postponedFromMsgId() - 1,
                    commitNo);
        }
        totals.addMessages(-messages());
        totals.addBytes(-bytes.live());
        // After a log repair has discarded an earlier start, a listed backlog can hold the messages that followed that
        // start.
        List<Integer> emptied = start.emptied().stream()
                .filter(number -> backlogs.getOrCreate(number).messages() == 0)
                .toList();
        backlogs.roles().start(start.generation(), start.postponed(), start.postponedFromMsgId(), emptied);
        emptied.forEach(backlogs::drop);
        bytes.start();
        replaySkippedMessages = 0;
        unconsumed = UnconsumedCopies.NONE;
        outcome = ReplayOutcome.NONE;
        setReplay(replay.started(start));
        backlogs.merged().reset(replay);
        totals.addMessages(mergedMessages());
        dirty.mark(new TotalKey(id));
    }

    void advanceRedo(long fedOrder, long commitNo) {
        Redo redo = replay.scope().redo();
        if (commitNo > totalAsOf && redo != null) {
            setReplay(replay.withScope(replay.scope().redoing(redo.fedThrough(fedOrder))));
            dirty.mark(new TotalKey(id));
        }
    }

    void addSkipped(long messages, long commitNo) {
        if (commitNo > totalAsOf) {
            replaySkippedMessages += messages;
            markChanged();
            dirty.mark(new TotalKey(id));
        }
    }

    void addUnconsumed(Effect.ReplayUnconsumed counts, long commitNo) {
        if (commitNo > totalAsOf) {
            unconsumed = unconsumed.plus(counts);
            markChanged();
            dirty.mark(new TotalKey(id));
        }
    }

    void addDiscarded(long messages, long commitNo) {
        setOutcome(outcome.plusDiscarded(messages), commitNo);
    }

    void countUnconsumed(Effect.Removed removed, EntryHead head, long commitNo) {
        setOutcome(outcome.after(removed, head, replay), commitNo);
    }

    private void setOutcome(ReplayOutcome next, long commitNo) {
        if (commitNo > totalAsOf && !next.equals(outcome)) {
            outcome = next;
            markChanged();
            dirty.mark(new TotalKey(id));
        }
    }

    private void advanceMerge() {
        long before = mergedMessages();
        backlogs.merged().advance(replay);
        totals.addMessages(mergedMessages() - before);
    }

    void addCopies(ReplayFed fed, long commitNo) {
        Backlog backlog = existing(fed.generation());
        if (backlog == null) {
            return;
        }
        long[] ids = fed.msgIds();
        for (int i = 0; i < ids.length; i++) {
            totals.addMessages(backlogs.addCopy(backlog, fed.lanes()[i], ids[i], commitNo));
            long expirationMillis = fed.expirationMillis()[i];
            if (expirationMillis != 0 && backlog.contains(ids[i])) {
                backlog.notes().change(ids[i], commitNo, note -> note.withExpiration(expirationMillis));
            }
        }
        addBytes(fed.generation(), fed.sizeBytes(), commitNo);
        if (commitNo > totalAsOf) {
            setReplay(replay.fed(fed));
            advanceMerge();
        }
    }

    /** Makes the postponed messages live, and the set-aside ones if the replay keeps them. */
    void joinReplay(long lastMsgId, long commitNo) {
        if (commitNo <= totalAsOf) {
            return;
        }
        if (replay.scope().keepsBacklog()) {
            restoreBacklog();
        }
        backlogs.roles().join();
        bytes.join();
        outcome = outcome.joinedAt(lastMsgId);
        setReplay(replay.joined());
        advanceMerge();
        dirty.mark(new TotalKey(id));
    }

    private void restoreBacklog() {
        totals.addMessages(setAsideMessages());
        totals.addBytes(bytes.restore());
        backlogs.roles().restore();
    }

    /** Ends the replay, and returns the dropped backlogs, whose references the caller must release. */
    Collection<Backlog> endReplay(ReplayEnded end, long lastMsgId, long commitNo) {
        if (commitNo <= totalAsOf) {
            return List.of();
        }
        List<Backlog> dropped = new ArrayList<>(2);
        if (end.failure() == ReplayFailure.NONE) {
            if (replay.state().holdsBack()) { // A log repair discarded the commit that released the postponed messages.
                joinReplay(lastMsgId, commitNo);
            }
            outcome = outcome.joinedAt(lastMsgId);
            if (replay.scope().merges()) {
                restoreBacklog();
            }
            backlogs.roles().complete().forEach(number -> dropped.add(backlogs.drop(number)));
            totals.addBytes(bytes.complete());
        } else {
            long setAside = setAsideMessages();
            Backlog copies = backlogs.drop(backlogs.roles().fail());
            dropped.add(copies);
            totals.addMessages(setAside - copies.messages());
            totals.addBytes(bytes.fail());
        }
        backlogs.recountCopiedOriginals();
        setReplay(replay.ended(end));
        backlogs.merged().reset(replay);
        dirty.mark(new TotalKey(id));
        return dropped;
    }

    private void setReplay(EndpointReplay next) {
        markChanged();
        totals.moveReplay(replay.state(), next.state());
        replay = next;
        totals.trackReader(this);
    }

    private boolean isReplayed(int generation) {
        return generation == backlogs.roles().replayed();
    }

    @Nullable
    Backlog existing(int number) {
        return backlogs.existing(number);
    }

    /** Returns all backlogs, whatever their role. */
    Collection<Backlog> backlogs() {
        return backlogs.all();
    }

    byte[] horizons() {
        return horizons.serialize();
    }
}
