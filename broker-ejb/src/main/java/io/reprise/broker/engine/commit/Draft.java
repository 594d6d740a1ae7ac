package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The log entry (one commit's database row) under construction. It overlays the changes of its operations on the
 * committed state, so that each operation is decided as if the earlier ones were committed [LOG.md L3]. It is discarded
 * if it cannot be written. Used only by the {@link Committer} thread.
 */
public final class Draft {
    /** The maximum bytes that record one destination of a message: endpoint id, lane (priority, expiry range, partition) and expiry. */
    private static final int PLACEMENT_BYTES = 21;

    /** The maximum size of one initial delivery delay in an entry: tag, endpoint id, backlog number, message id and time. */
    private static final int DELAY_BYTES = 33;

    /** The size of a message's metadata in an entry, without its topic and endpoint name. */
    private static final int SLOT_BYTES = 160;

    /** The maximum size of a message's keys on one destination, with their effects and the removal that they cause. */
    private static final int KEY_BYTES = 160;

    private final VpnState state;
    private final FormatLevel formatLevel;
    private final long nowMillis;
    private final long timeMillis;
    private final List<MessageSlot> messages = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final DraftRemovals removals = new DraftRemovals();
    private final List<Consumption> consumed = new ArrayList<>(0);
    private final DraftHorizons horizons;
    private final DraftSubjects subjects;
    private final DraftKeys keys;
    private final DraftDuplicateIds duplicateIds;
    private final DraftHistory history;
    private final Set<AckRef> prepared = new HashSet<>();
    private final Map<Long, EndpointDelta> added = new HashMap<>();
    private final Set<PublisherAccepted> publishers = new HashSet<>();
    private final Map<String, Long> highestSequences = new HashMap<>();
    private final Set<PublisherAccepted> preparedPublishers = new HashSet<>();
    private final Set<BranchId> branches = new HashSet<>();
    private final Set<Long> replays = new HashSet<>(0);
    private final Set<Long> overflowing = new HashSet<>(0);
    private final Set<String> directTopics = new HashSet<>(0);
    private final List<RoutingDecision.Duplicate> duplicates = new ArrayList<>(0);
    private final List<Included> included = new ArrayList<>();
    private final List<EngineDelivery> markedDeliveries = new ArrayList<>();
    private final List<byte[]> contents = new ArrayList<>();
    private final Map<BodyLocation, byte[]> uploaded = new HashMap<>();
    private int bodyBytes;
    private @Nullable CommitOutcome failure;
    private long nextMsgId;
    private int entryBytes;
    private int promotedBytes;
    private int waitingCallers;
    private boolean sealed;
    private @Nullable ConfigurationPlan configuration;
    private long addedBytes;
    private long loggedCount;
    private long loggedBytes;
    private long reservedLogBytes;
    private Cut trimmed = Cut.NOTHING;

    /** An operation in the entry, and the outcome that it gets once the entry is stored. */
    private record Included(Operation operation, CommitOutcome outcome) {}

    /** The draft's net change to one endpoint, on top of its committed state and reservations. May be negative. */
    public static final class EndpointDelta {
        public long messages;
        public long bytes;

        /** The size of the messages that the draft moves from here to dead message queues. */
        public long deadLetterBytes;
        /** Whether the draft places a message here. The net change hides one whose reservation ends. */
        public boolean placed;
        /** The newest message that this draft places on a last-value queue, or 0. */
        long lastValueMsgId;

        int lastValueBytes;
    }

    /**
     * @param nowMillis the wall-clock time, from which deadlines are computed. The spooled time is the later of this
     *     and the previous entry's time, so that it never goes backwards [LOG.md L20].
     */
    Draft(
            VpnState state,
            SubjectHeads heads,
            VpnDispatch dispatch,
            DraftHistory history,
            long nowMillis,
            FormatLevel formatLevel) {
        this.formatLevel = formatLevel;
        this.state = state;
        this.subjects = new DraftSubjects(heads, state);
        this.nowMillis = nowMillis;
        this.timeMillis = Math.max(nowMillis, state.lastTimeMillis());
        this.nextMsgId = state.lastMsgId() + 1;
        this.horizons = new DraftHorizons(state);
        this.keys = new DraftKeys(this, dispatch);
        this.duplicateIds = new DraftDuplicateIds(state, timeMillis);
        this.history = history;
    }

    public VpnState state() {
        return state;
    }

    public long timeMillis() {
        return timeMillis;
    }

    public long nowMillis() {
        return nowMillis;
    }

    public boolean isEmpty() {
        return messages.isEmpty()
                && effects.isEmpty()
                && removals.isEmpty()
                && consumed.isEmpty()
                && horizons.isEmpty()
                && history.bytes() == 0
                && trimmed.messages() == 0;
    }

    int operationCount() {
        return included.size();
    }

    /** Returns how many of the included operations have a waiting caller. */
    int waitingCallers() {
        return waitingCallers;
    }

    /** Returns whether the given number of bytes still fits. The first operation of an entry always fits. */
    boolean hasRoomFor(int bytes, int maxBytes) {
        return !sealed && (entryBytes == 0 || (long) entryBytes + history.bytes() + bytes <= maxBytes);
    }

    /** Returns the maximum number of bytes that recording this many destinations adds to an entry. */
    public static long placementBytes(long placements) {
        return placements * PLACEMENT_BYTES;
    }

    /** Returns the maximum number of bytes that a message's keys add to an entry, given its number of destinations. */
    public static int keyBytes(MessageKeys keys, int placements) {
        return keys.isEmpty() ? 0 : (placements + 1) * KEY_BYTES;
    }

    /** Returns the maximum number of bytes that moving or copying these messages adds to an entry. */
    public static int moveBytes(List<MessageSlot> messages) {
        int bytes = 0;
        for (MessageSlot slot : messages) {
            bytes += SLOT_BYTES + 3 * slot.topic().length() + keyBytes(slot.keys(), 0);
        }
        return bytes;
    }

    /** Returns the maximum number of bytes that this many delivery delays add to an entry. */
    public static long delayBytes(long delays) {
        return delays * DELAY_BYTES;
    }

    /** Returns about how many bytes these acknowledgements add to an entry. */
    public static int consumedBytes(List<Consumption> acknowledgements) {
        int bytes = 0;
        for (Consumption each : acknowledgements) {
            bytes += each.deadLetter() == null
                    ? 16
                    : 32 + 3 * each.deadLetter().endpointName().length();
            bytes += each.sends() == null ? 0 : 16;
        }
        return bytes;
    }

    /** Returns the modifiable list of what this entry adds to the record of acknowledgements [LOG.md L44]. */
    public List<Consumption> consumed() {
        return consumed;
    }

    /** Counts the bytes that the keys of a placed message add to the entry. */
    void addKeyBytes(MessageSlot slot) {
        entryBytes += keyBytes(slot.keys(), slot.placements().size());
    }

    /** Delays the first delivery of a message in this draft until the given time, in epoch milliseconds. */
    void delay(EndpointState endpoint, long msgId, long untilMillis) {
        addEffect(new Delayed(endpoint.id(), endpoint.generationOf(msgId), msgId, untilMillis));
        entryBytes += DELAY_BYTES;
    }

    public void include(Operation operation, CommitOutcome outcome) {
        included.add(new Included(operation, outcome));
        waitingCallers += operation.hasWaitingCaller() ? 1 : 0;
        entryBytes += operation.entryBytes();
    }

    /** Records that the draft stores a direct message of the given size. */
    public void addPromotedBytes(int bytes) {
        promotedBytes += bytes;
    }

    /** Returns the number of bytes that direct messages add to the entry. */
    int promotedBytes() {
        return promotedBytes;
    }

    /** Fails the draft. All included operations get this outcome instead of their own. */
    void fail(CommitOutcome outcome) {
        failure = outcome;
    }

    boolean isFailed() {
        return failure != null;
    }

    /** Returns how many confirmed messages are lost because the draft failed. Each is reported only once. */
    int lostMessages() {
        int lost = 0;
        if (isFailed()) {
            for (Included item : included) {
                lost += item.operation().lostMessages();
            }
        }
        return lost;
    }

    /** Records that a delivery has reached the application, unless its message is gone or is being removed. */
    void markPresented(EngineDelivery delivery) {
        AckRef ref = delivery.ref();
        markedDeliveries.add(delivery);
        if (isRemovable(ref)) {
            addEffect(new Presented(ref.endpointId(), ref.generation(), ref.msgId(), delivery.deliveryCount()));
        }
    }

    /** Returns the modifiable set of topics that have a direct message waiting until this entry is stored. */
    public Set<String> directTopics() {
        return directTopics;
    }

    /** Records that this draft takes an endpoint over its quota, so that its oldest messages must be discarded. */
    void markOverflowing(long endpointId) {
        overflowing.add(endpointId);
    }

    Set<Long> overflowing() {
        return overflowing;
    }

    List<EngineDelivery> markedDeliveries() {
        return markedDeliveries;
    }

    /** Completes every included operation with its outcome, or with the draft's failure. */
    void settleAll() {
        CommitOutcome failureOutcome = failure;
        for (Included item : included) {
            item.operation().settle(failureOutcome == null ? item.outcome() : failureOutcome);
            item.operation().onDraftFinished();
        }
    }

    public EndpointDelta added(long endpointId) {
        return added.computeIfAbsent(endpointId, key -> new EndpointDelta());
    }

    /** Returns the net number of bytes that this draft adds to all endpoints; see {@link EndpointDelta}. */
    public long addedBytes() {
        return addedBytes;
    }

    public long loggedBytes() {
        return loggedBytes;
    }

    /** Returns the net replay log space reserved by the XA branches that this draft prepares or completes. */
    long reservedLogBytes() {
        return reservedLogBytes;
    }

    /** Trims the replay log; the largest of several trims applies. Returns how many more messages this trims. */
    public long trim(Cut cut) {
        long before = trimmed.messages();
        trimmed = cut.throughMsgId() > trimmed.throughMsgId() ? cut : trimmed;
        return trimmed.messages() - before;
    }

    /** Appends content to the entry's body, and returns its location. */
    public BodyLocation appendContent(byte[] content, int crc32c) {
        BodyLocation location = new BodyLocation(null, bodyBytes, content.length, crc32c);
        contents.add(content);
        bodyBytes += content.length;
        return location;
    }

    /** Keeps the content of a message that was uploaded, so that its consumers need not read it back. */
    public void keepUploaded(BodyLocation location, byte[] content) {
        uploaded.put(location, content);
    }

    Map<BodyLocation, byte[]> uploaded() {
        return uploaded;
    }

    /** Assigns the next id to a message, and adds it to the entry and to its endpoints. */
    public MessageSlot place(MessageSlot template) {
        long msgId = nextMsgId++;
        MessageSlot slot = subjects.place(template.withMsgId(msgId), this);
        messages.add(slot);
        if (slot.logged()) {
            loggedCount++;
            loggedBytes += slot.sizeBytes();
        }
        add(template.placements(), 1, template.sizeBytes());
        template.placements().forEach(placement -> added(placement.endpointId()).placed = true);
        entryBytes += (int) placementBytes(template.placements().size());

        return slot;
    }

    private void add(List<Placement> placements, int messagesEach, int bytesEach) {
        for (Placement placement : placements) {
            EndpointDelta delta = added(placement.endpointId());
            delta.messages += messagesEach;
            delta.bytes += bytesEach;
            addBytes(placement.endpointId(), bytesEach);
        }
    }

    /** Adds to an endpoint's usage. Retained messages are skipped, because they have a quota of their own. */
    private void addBytes(long endpointId, long bytes) {
        addedBytes += endpointId == VpnState.SNAPSHOTS ? 0 : bytes;
    }

    /**
     * Lets a new message that has few messages ahead of it be delivered without an extra log write; see
     * {@link DraftHorizons} [LOG.md L24].
     */
    public void expectDelivery(Placement placement, long msgId) {
        horizons.expect(placement, msgId, added(placement.endpointId()).messages);
    }

    /** Lets messages of this priority be delivered up to the given id; see {@link DraftHorizons}. */
    public void reserveHorizon(long endpointId, int priority, long msgId) {
        horizons.reserve(endpointId, priority, msgId);
    }

    /** Returns whether {@link #isOnEndpoint} holds and no prepared XA branch acknowledges the message. */
    public boolean isRemovable(AckRef ref) {
        return isOnEndpoint(ref) && !state.isInDoubt(ref) && !isPrepared(ref);
    }

    /** Returns whether the message is on its endpoint, and this draft does not remove it. */
    public boolean isOnEndpoint(AckRef ref) {
        EndpointState endpoint = state.endpoint(ref.endpointId());
        return endpoint != null && endpoint.contains(ref.generation(), ref.msgId()) && !isRemoved(ref);
    }

    /**
     * Returns whether an acknowledgement of the message would have an effect. It must be on the endpoint, or in the
     * backlog that a replay has set aside, and must not be acknowledged by a prepared XA branch.
     */
    public boolean isAcknowledgeable(AckRef ref) {
        return isRemovable(ref) || isSetAside(ref) && !state.isInDoubt(ref) && !isPrepared(ref);
    }

    /** Returns whether the message is in a backlog that a replay has suspended, and this draft does not remove it. */
    public boolean isSetAside(AckRef ref) {
        EndpointState endpoint = state.endpoint(ref.endpointId());
        return endpoint != null && endpoint.isSetAside(ref.generation(), ref.msgId()) && !isRemoved(ref);
    }

    /** Returns how many messages this draft removes from a backlog. */
    public long removedFrom(long endpointId, int generation) {
        return removals.count(endpointId, generation);
    }

    public boolean isRemoved(AckRef ref) {
        return removals.contains(ref);
    }

    /**
     * Removes a message from its endpoint. Removing a replayed copy also removes the original that the replay set
     * aside. The exception is a copy replaced by a newer value, unless the replay merges: the newest value is then determined
     * when the old backlog is restored.
     */
    public void remove(AckRef ref, Removal reason) {
        EndpointState endpoint = state.endpoint(ref.endpointId());
        removals.add(ref, reason);
        if (endpoint != null && endpoint.isSetAside(ref.generation())) {
            return;
        }
        boolean isCopy =
                endpoint != null && ref.generation() == endpoint.replay().generation();
        int original = endpoint == null
                        || !isCopy
                        || (reason == Removal.REPLACED
                                && !endpoint.replay().scope().merges())
                ? 0
                : endpoint.setAsideIn(ref.msgId());
        AckRef setAside = new AckRef(ref.endpointId(), original, ref.msgId(), ref.sizeBytes());
        if (original != 0 && !isRemoved(setAside)) {
            removals.add(setAside, reason);
        }
        EndpointDelta delta = added(ref.endpointId());
        delta.messages--;
        delta.bytes -= ref.sizeBytes();
        addBytes(ref.endpointId(), -ref.sizeBytes());
    }

    /** Reserves quota and the duplicate id for a message of an XA branch being prepared. It gets its id and position only at commit. */
    public void reserve(RoutingDecision.Accepted accepted) {
        reservedLogBytes += accepted.logged() ? accepted.message().sizeBytes() : 0;
        add(DraftSubjects.placements(accepted), 1, accepted.message().sizeBytes());
        entryBytes += (int) placementBytes(accepted.placements().size());
        entryBytes += keyBytes(accepted.keys(), accepted.placements().size());
        if (accepted.keys().duplicateId() != null) {
            duplicateIds.prepare(accepted.keys().duplicateId());
        }
    }

    /** Releases the quota reserved for a message whose branch is being committed or rolled back. */
    public void unreserve(MessageSlot preparedMessage) {
        reservedLogBytes -= preparedMessage.logged() ? preparedMessage.sizeBytes() : 0;
        add(preparedMessage.placements(), -1, -preparedMessage.sizeBytes());
    }

    /** Records an acknowledgement in an XA branch that this draft prepares. */
    public void addPreparedAck(AckRef ref) {
        prepared.add(ref);
    }

    public boolean isPrepared(AckRef ref) {
        return prepared.contains(ref);
    }

    public void addEffect(Effect effect) {
        effects.add(effect);
    }

    public boolean hasPublisher(PublisherAccepted sequence) {
        return publishers.contains(sequence);
    }

    /** Returns the highest sequence number of a publisher that this draft accepts, or -1 if there is none. */
    public long highestSequence(String publisherId) {
        return highestSequences.getOrDefault(publisherId, -1L);
    }

    public void acceptSequence(PublisherAccepted sequence) {
        publishers.add(sequence);
        highestSequences.merge(sequence.publisherId(), sequence.sequence(), Math::max);
        addEffect(sequence);
    }

    /** Records a sequence number in an XA branch that this draft prepares. It is accepted only at commit. */
    public void addPreparedSequence(PublisherAccepted sequence) {
        preparedPublishers.add(sequence);
    }

    public boolean isPrepared(PublisherAccepted sequence) {
        return preparedPublishers.contains(sequence);
    }

    /** Records a duplicate message, which is acknowledged and not stored. */
    public void addDuplicate(RoutingDecision.Duplicate duplicate) {
        duplicates.add(duplicate);
    }

    List<RoutingDecision.Duplicate> duplicates() {
        return duplicates;
    }

    /** Returns whether the draft has neither content nor operations. */
    public boolean isBlank() {
        return isEmpty() && included.isEmpty();
    }

    /** Prevents further operations from being added. */
    public void seal() {
        sealed = true;
    }

    /** Stores the plan in this entry's transaction, and seals the draft [LOG.md L6]. */
    public void sealWith(ConfigurationPlan plan) {
        new LevelGuard(formatLevel()).checkPlan(plan);
        plan.effects().forEach(this::addEffect);
        configuration = plan;
        seal();
    }

    @Nullable
    ConfigurationPlan configuration() {
        return configuration;
    }

    /** Returns whether this draft already contains a decision on the endpoint's replay. */
    public boolean touchesReplay(long endpointId) {
        return replays.contains(endpointId);
    }

    public void markReplayTouched(long endpointId) {
        replays.add(endpointId);
    }

    /** Adds a batch of replayed copies to an endpoint. */
    public void addReplayBatch(ReplayFed fed) {
        addEffect(fed);
        EndpointDelta delta = added(fed.endpointId());
        delta.messages += fed.msgIds().length;
        delta.bytes += fed.sizeBytes();
        addedBytes += fed.sizeBytes();
        for (int i = 0; i < fed.msgIds().length; i++) {
            reserveHorizon(fed.endpointId(), Lanes.priority(fed.lanes()[i]), fed.msgIds()[i] + DraftHorizons.AHEAD_IDS);
        }
    }

    public DraftSubjects subjects() {
        return subjects;
    }

    public DraftKeys keys() {
        return keys;
    }

    public DraftDuplicateIds duplicateIds() {
        return duplicateIds;
    }

    public DraftHistory history() {
        return history;
    }

    public boolean touchesBranch(BranchId branch) {
        return branches.contains(branch);
    }

    /** Like {@link #remove}, for a message that this entry puts on a dead message queue. */
    public void removeDeadLettered(AckRef ref, Removal reason) {
        remove(ref, reason);
        removals.markDeadLettered(ref, reason);
        added(ref.endpointId()).deadLetterBytes += ref.sizeBytes();
    }

    public void markBranchTouched(BranchId branch) {
        branches.add(branch);
    }

    public EntryHead head() {
        List<Effect> all = new ArrayList<>(effects.size() + 8);
        removals.forEach(all::add);
        removals.forEachUnconsumed(all::add);
        all.addAll(effects);
        horizons.forEach(all::add);
        duplicateIds.forEach(all::add);
        all.addAll(ReplayLogTrim.effects(state.log(), trimmed));
        history.addTo(all);
        return new EntryHead(
                nextMsgId - 1,
                timeMillis,
                state.log().loggedCount() + loggedCount,
                state.log().loggedBytes() + loggedBytes,
                List.copyOf(messages),
                all);
    }

    public byte[] body() {
        ByteBuffer body = ByteBuffer.allocate(bodyBytes);
        contents.forEach(body::put);
        return body.array();
    }

    /** Returns the level whose formats this entry may contain [LOG.md L37]. */
    public FormatLevel formatLevel() {
        return formatLevel;
    }
}
