package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.AdmissionCheck.Rejection;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.ReplayLogQuota;
import io.reprise.broker.engine.commit.ReplayLogQuota.Verdict;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.commit.SnapshotQuota;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.HistoryNote.Skip;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.PublisherName;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.PublisherWindow;
import io.reprise.broker.engine.state.StoredKeys;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.session.EndedQueue;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Routes a publish: it finds the matching endpoints, checks whether each admits the message, and decides whether the
 * message is stored. It considers the committed state, the commit being built and the work unit's earlier messages, and
 * changes none of them. Used only by the committer thread.
 */
final class PublishPlanner {
    private static final int MAX_NOTED_SKIPS = 20;

    /** Bounds the entry. The unit is planned again for any others. */
    private static final int MAX_SESSIONS_ENDED_AT_ONCE = 500;

    private final VpnState state;
    private final EndpointDirectory directory;
    private final VpnDispatch dispatch;
    private final RoutingTable routing;
    private final OverflowControl overflow;
    private final ReplayLogQuota log;
    private final Room room;
    private final MqttQueues sessions;
    /** The round-robin counter for messages without a partition key. */
    private int nextPartition;

    PublishPlanner(VpnCore core, VpnState state) {
        this.state = state;
        this.directory = core.directory();
        this.dispatch = core.dispatch();
        this.routing = core.routing();
        this.overflow = core.overflow();
        this.log = core.replayLogQuota();
        this.room = core.room();
        this.sessions = new MqttQueues(state.sessions(), dispatch, room);
    }

    /**
     * Returns a decision for each message, in order. If a message is rejected, or the work unit must wait for room in the replay log
     * or for the end of MQTT sessions, the list contains only that result.
     *
     * @param sender the client, whose user scopes the messages' publisher ids
     * @param acknowledged the messages that the unit removes, whose quota is available to its publishes
     * @param transacted see {@link io.reprise.broker.model.publish.WorkUnit#transacted}
     */
    List<RoutingDecision> plan(
            HistoryNote.Client sender,
            List<EncodedMessage> messages,
            List<AckRef> acknowledged,
            boolean transacted,
            Draft draft) {
        return messages.isEmpty()
                ? List.of()
                : plan(
                        sender,
                        messages,
                        acknowledged,
                        transacted,
                        draft,
                        acknowledged.isEmpty() ? null : new PassingOn(acknowledged));
    }

    /** @param passingOn null if each refusal for lack of room applies */
    private List<RoutingDecision> plan(
            HistoryNote.Client sender,
            List<EncodedMessage> messages,
            List<AckRef> acknowledged,
            boolean transacted,
            Draft draft,
            @Nullable PassingOn passingOn) {
        List<RoutingDecision> planned = new ArrayList<>(messages.size());
        UnitTotals totals = new UnitTotals(sender, new UnitKeys(draft, acknowledged), transacted, passingOn);
        acknowledged.forEach(totals::acknowledge);
        for (EncodedMessage message : messages) {
            RoutingDecision next = plan(message, draft, totals);
            if (next instanceof RoutingDecision.Refused) {
                return List.of(next);
            }
            planned.add(next);
        }
        if (passingOn != null && !passingOn.isAllowed(totals.allMessages, totals.allBytes, draft, room)) {
            return plan(sender, messages, acknowledged, transacted, draft, null);
        }
        RoutingDecision repeated = totals.keys.checkRepeatedTransaction(planned);
        if (repeated != null) {
            return List.of(repeated);
        }
        Rejected bySubjects = checkSubjects(planned, draft);
        if (bySubjects != null) {
            return List.of(new RoutingDecision.Refused(bySubjects));
        }
        Verdict verdict = log.check(totals.loggedBytes, draft);
        if (verdict != Verdict.FITS) {
            return List.of(new RoutingDecision.ReplayLogFull(verdict, totals.loggedBytes));
        }
        if (!totals.endedQueues.isEmpty()) {
            return List.of(new RoutingDecision.SessionsEnd(List.copyOf(totals.endedQueues.values())));
        }
        totals.skipped.forEach(Runnable::run);
        if (passingOn != null) {
            passingOn.record(room);
        }
        return planned;
    }

    /** Returns null if the unit's snapshots and delayed topic messages fit. */
    private @Nullable Rejected checkSubjects(List<RoutingDecision> planned, Draft draft) {
        SnapshotQuota snapshots = new SnapshotQuota(draft, room);
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                snapshots.add(accepted);
            }
        }
        return snapshots.refusal();
    }

    /** The work unit's own additions so far, before it is known whether the unit will be stored. */
    private static final class UnitTotals {
        final HistoryNote.Client sender;
        final UnitKeys keys;
        final boolean transacted;
        final @Nullable PassingOn passingOn;
        final Map<Long, long[]> messagesAndBytes = new HashMap<>(2);
        final Set<Long> consumedFrom = new HashSet<>(2);
        final Set<PublisherAccepted> publishers = new HashSet<>(2);
        final Map<String, Long> highestSequences = new HashMap<>(2);
        /** The messages added to all endpoints. */
        long allMessages;

        /** The bytes added to all endpoints. */
        long allBytes;
        /** The bytes added to the replay log. */
        long loggedBytes;
        /** Actions that count silent discards by endpoints. They run only if the whole work unit is accepted. */
        final List<Runnable> skipped = new ArrayList<>(0);

        /** The records that end MQTT sessions, by the id of the queue that cannot take a message. */
        final Map<Long, SessionChange> endedQueues = new HashMap<>(0);

        /** Why an endpoint skips the current message, if that can only be streamed and exceeds its maximum size. */
        @Nullable
        Rejection tooBig;

        /** The subscribers that the current message skips, for its history. */
        final List<Skip> skips = new ArrayList<>(0);

        UnitTotals(HistoryNote.Client sender, UnitKeys keys, boolean transacted, @Nullable PassingOn passingOn) {
            this.passingOn = passingOn;
            this.sender = sender;
            this.keys = keys;
            this.transacted = transacted;
        }

        void noteSkip(long endpointId, String reason, Draft draft) {
            if (draft.history().isOn() && skips.size() < MAX_NOTED_SKIPS) {
                skips.add(new Skip(endpointId, reason));
            }
        }

        /** Makes the quota of the messages that a key replaces available to the unit. */
        void replace(KeyDigest key, long endpointId) {
            keys.takeFreed(key, endpointId).forEach(ref -> add(ref.endpointId(), -1, -ref.sizeBytes()));
        }

        void acknowledge(AckRef ack) {
            consumedFrom.add(ack.endpointId());
            add(ack.endpointId(), -1, -ack.sizeBytes());
        }

        void accept(PublisherAccepted publisher) {
            publishers.add(publisher);
            highestSequences.merge(publisher.publisherId(), publisher.sequence(), Math::max);
        }

        long messages(long endpointId) {
            long[] sums = messagesAndBytes.get(endpointId);
            return sums == null ? 0 : sums[0];
        }

        boolean acknowledgesMoreThanItAdds(long endpointId) {
            return messages(endpointId) < 0 && consumedFrom.contains(endpointId);
        }

        long bytes(long endpointId) {
            long[] sums = messagesAndBytes.get(endpointId);
            return sums == null ? 0 : sums[1];
        }

        void add(long endpointId, int messages, long bytes) {
            long[] sums = messagesAndBytes.computeIfAbsent(endpointId, none -> new long[2]);
            sums[0] += messages;
            sums[1] += bytes;
            allMessages += messages;
            allBytes += bytes;
        }
    }

    private RoutingDecision plan(EncodedMessage encoded, Draft draft, UnitTotals totals) {
        Message message = encoded.message();
        PublisherStamp stamp = message.publisher();
        PublisherAccepted publisher = null;
        if (stamp != null && message.deliveryMode().isGuaranteed()) {
            String user = stamp.username() == null ? totals.sender.username() : stamp.username();
            publisher = new PublisherAccepted(PublisherName.of(user, stamp.publisherId()), stamp.sequence());
            RoutingDecision duplicate = checkDuplicate(publisher, stamp, encoded, draft, totals);
            if (duplicate != null) {
                return duplicate;
            }
        }
        MessageKeys keys = MessageKeys.of(message, this::queueId);
        RoutingDecision duplicate = keys.duplicateId() == null
                ? null
                : totals.keys.checkDuplicate(
                        keys.duplicateId(), encoded, directory.vpn().settings());
        return duplicate == null ? route(encoded, publisher, keys, draft, totals) : duplicate;
    }

    static BrokerException noSuchQueue(String name) {
        return new BrokerException(ErrorCode.NO_SUCH_QUEUE, describeMissing(name));
    }

    private static String describeMissing(String queue) {
        return "queue '" + queue + "' does not exist";
    }

    /** Returns 0 if the queue does not exist. */
    private long queueId(String name) {
        EndpointConfig queue = directory.resolve(EndpointKind.QUEUE, name);
        return queue == null ? 0 : queue.id();
    }

    private RoutingDecision route(
            EncodedMessage encoded,
            @Nullable PublisherAccepted publisher,
            MessageKeys keys,
            Draft draft,
            UnitTotals totals) {
        Message message = encoded.message();
        long[] targets = directory.route(new ArrivedMessage(message, draft.timeMillis()), routing);
        boolean mayVanish = totals.transacted && message.topic().isTemporaryDestination();
        if (targets == null) {
            return mayVanish
                    ? new RoutingDecision.Accepted(encoded, List.of(), 0, null, false, MessageKeys.NONE, List.of())
                    : new RoutingDecision.Refused(new Rejected(
                            ErrorCode.NO_SUCH_QUEUE,
                            describeMissing(message.topic().queueName())));
        }
        if (publisher != null) {
            totals.accept(publisher);
        }
        if (keys.schedule() != null) {
            totals.replace(keys.schedule(), StoredKeys.ANYWHERE);
        }
        if (keys.cancels()) {
            return new RoutingDecision.Accepted(encoded, List.of(), 0, publisher, false, keys, List.of());
        }
        boolean isGuaranteed = message.deliveryMode().isGuaranteed();
        if (targets.length == 0
                && isGuaranteed
                && !mayVanish
                && directory.vpn().settings().rejectsUnmatched()) {
            return new RoutingDecision.Refused(new Rejected(
                    ErrorCode.NO_SUBSCRIPTION_MATCH,
                    "no endpoint subscribes to topic '" + message.topic().text() + "'"));
        }
        long expirationMillis = AdmissionCheck.deadline(draft.nowMillis(), message.ttlMillis());
        List<Placement> placements = new ArrayList<>(targets.length);
        Map<Long, KeyDigest> lastValues = new HashMap<>(0);
        totals.tooBig = null;
        totals.skips.clear();
        for (long target : targets) {
            RoutingDecision refused = place(target, encoded, expirationMillis, draft, totals, placements, lastValues);
            if (refused != null) {
                return refused;
            }
        }
        if (placements.isEmpty() && totals.tooBig != null) {
            return new RoutingDecision.Refused(totals.tooBig.rejected());
        }
        placements.forEach(placement -> totals.add(placement.endpointId(), 1, encoded.sizeBytes()));

        // A direct message enters the replay log only if an endpoint stores it.
        boolean logged = (isGuaranteed || !placements.isEmpty()) && log.accepts(message.topic());
        totals.loggedBytes += logged ? encoded.sizeBytes() : 0;
        return new RoutingDecision.Accepted(
                encoded,
                placements,
                expirationMillis,
                publisher,
                logged,
                lastValues.isEmpty() ? keys : keys.withLastValues(lastValues),
                List.copyOf(totals.skips));
    }

    private @Nullable RoutingDecision checkDuplicate(
            PublisherAccepted publisher, PublisherStamp stamp, EncodedMessage encoded, Draft draft, UnitTotals totals) {
        if (draft.hasPublisher(publisher) || totals.publishers.contains(publisher)) {
            return new RoutingDecision.Duplicate(encoded, true);
        }
        if (state.isPrepared(publisher) || draft.isPrepared(publisher)) {
            return new RoutingDecision.Refused(new Rejected(
                    ErrorCode.BACK_PRESSURE,
                    "sequence " + stamp.sequence() + " of publisher '" + stamp.publisherId()
                            + "' is in a prepared branch whose outcome is pending"));
        }
        PublisherWindow window = state.publisher(publisher.publisherId());
        PublisherWindow.SequenceStatus status =
                window == null ? PublisherWindow.SequenceStatus.NEW : window.statusOf(publisher.sequence());
        long highest = Math.max(
                draft.highestSequence(publisher.publisherId()),
                totals.highestSequences.getOrDefault(publisher.publisherId(), -1L));
        if (status == PublisherWindow.SequenceStatus.NEW && publisher.sequence() < highest - PublisherWindow.WIDTH) {
            status = PublisherWindow.SequenceStatus.BELOW_WINDOW;
        }
        return switch (status) {
            case NEW -> null;
            case ACCEPTED -> new RoutingDecision.Duplicate(encoded, true);
            case BELOW_WINDOW ->
                new RoutingDecision.Refused(new Rejected(
                        ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW,
                        "sequence " + stamp.sequence() + " of publisher '" + stamp.publisherId() + "' is more than "
                                + PublisherWindow.WIDTH + " below the highest accepted"));
        };
    }

    private @Nullable RoutingDecision place(
            long target,
            EncodedMessage encoded,
            long expirationMillis,
            Draft draft,
            UnitTotals totals,
            List<Placement> placements,
            Map<Long, KeyDigest> lastValues) {
        EndpointConfig endpoint = directory.byId(target);
        EndpointState endpointState = state.endpoint(target);
        if (endpoint == null || endpointState == null) {
            return null;
        }
        if (!directory.matchesSelector(endpoint, new ArrivedMessage(encoded.message(), draft.timeMillis()))) {
            totals.noteSkip(target, "its selector does not match", draft);
            return null;
        }
        if (!encoded.message().deliveryMode().isGuaranteed() && !endpoint.acceptsDirect()) {
            return null;
        }
        if (!endpoint.settings().ingressEnabled() && isGuaranteedSendTo(endpoint, encoded.message())) {
            return recordRejection(target, AdmissionCheck.closedToSender(endpoint), encoded, totals);
        }
        EndpointConfig staging =
                StagingRouting.stagingQueue(endpoint, encoded.message().deliveryTimeMillis(), directory, draft);
        if (staging != null) {
            return place(staging.id(), encoded, expirationMillis, draft, totals, placements, lastValues);
        }
        KeyDigest lastValue =
                MessageKeys.lastValue(encoded.message(), endpoint.settings().lastValueKey());
        if (lastValue != null && encoded.message().deliveryTimeMillis() <= draft.nowMillis()) {
            totals.replace(lastValue, target);
        }
        long placedBytes = (long) placements.size() * encoded.sizeBytes();
        Rejection refusal = sessions.hasEnded(endpoint)
                ? MqttQueues.refusalAfterEnd(endpoint)
                : admit(endpoint, endpointState, encoded, placedBytes, draft, totals);
        if (refusal != null) {
            if (refusal.code() == ErrorCode.MESSAGE_TOO_BIG && encoded.sizeBytes() > LargeBody.MAX_WHOLE_BYTES) {
                totals.tooBig = refusal;
            }
            totals.noteSkip(target, refusal.text().replace(endpoint.label() + " refused", "it refused"), draft);
            return recordRejection(target, consequence(endpoint, refusal, encoded, totals), encoded, totals);
        }
        if (lastValue != null) {
            lastValues.put(target, lastValue);
        }
        int partition = partition(endpoint, encoded.message());
        placements.add(AdmissionCheck.placement(
                endpoint, partition, encoded.message().priority(), expirationMillis, draft.nowMillis()));
        return null;
    }

    /** Returns what the sender learns of a refusal. Nobody is told of a direct message, and an MQTT subscriber is told instead of the sender. */
    private Rejection consequence(
            EndpointConfig endpoint, Rejection refusal, EncodedMessage encoded, UnitTotals totals) {
        Message message = encoded.message();
        if (!refusal.toSender() || !message.deliveryMode().isGuaranteed()) {
            return refusal.silent();
        }
        if (isGuaranteedSendTo(endpoint, message) || endpoint.isStagingQueue()) {
            return refusal;
        }
        if (sessions.hasEnded(endpoint)) {
            return refusal.silent();
        }
        if (!sessions.endsFor(endpoint, refusal)) {
            return refusal.bySubscriber(endpoint);
        }
        if (totals.endedQueues.size() < MAX_SESSIONS_ENDED_AT_ONCE) {
            totals.endedQueues.putIfAbsent(endpoint.id(), EndedQueue.mark(endpoint.name(), refusal.text()));
        }
        return refusal.silent();
    }

    private boolean isGuaranteedSendTo(EndpointConfig endpoint, Message message) {
        return message.deliveryMode().isGuaranteed()
                && message.topic().isQueueTopic()
                && queueId(message.topic().queueName()) == endpoint.id();
    }

    /**
     * Returns null if the endpoint accepts the message.
     *
     * @param placedBytes what the message has added to other endpoints
     */
    private @Nullable Rejection admit(
            EndpointConfig endpoint,
            EndpointState endpointState,
            EncodedMessage encoded,
            long placedBytes,
            Draft draft,
            UnitTotals totals) {
        long id = endpoint.id();
        Draft.EndpointDelta added = draft.added(id);
        Rejection refusal = AdmissionCheck.checkPublish(
                endpoint,
                endpointState,
                added.messages + totals.messages(id),
                added.bytes + totals.bytes(id),
                limitBytes(endpoint, overflow.limitBytes(endpoint, endpointState, added.bytes), totals),
                freeVpnBytes(draft, totals) - placedBytes,
                encoded);
        if (refusal != null) {
            return refusal.code() == ErrorCode.VPN_QUOTA_EXCEEDED
                    ? new Rejection(
                            refusal.code(),
                            refusal.toSender(),
                            refusal.text() + room.remedies().forQuota(),
                            refusal.keepsRoom())
                    : refusal;
        }
        return checkRoom(endpoint, endpointState, encoded, placedBytes, draft, totals);
    }

    /**
     * A consumer may publish to a topic that its own subscription matches. It could never work off a full subscription if each result that is
     * larger than its input were refused. A unit that adds no more messages there than it removes may therefore fill twice the quota.
     */
    private static long limitBytes(EndpointConfig endpoint, long usualBytes, UnitTotals totals) {
        return endpoint.kind() == EndpointKind.TOPIC_ENDPOINT && totals.acknowledgesMoreThanItAdds(endpoint.id())
                ? Math.max(usualBytes, 2 * endpoint.settings().maxSpoolBytes())
                : usualBytes;
    }

    /** Returns null unless the VPN's reserve or the heap's limit keeps the message from the endpoint. */
    private @Nullable Rejection checkRoom(
            EndpointConfig endpoint,
            EndpointState endpointState,
            EncodedMessage encoded,
            long placedBytes,
            Draft draft,
            UnitTotals totals) {
        long id = endpoint.id();
        int sizeBytes = encoded.sizeBytes();
        Draft.EndpointDelta added = draft.added(id);
        long addedBytes = added.bytes + totals.bytes(id);
        long addedToEndpoint = addedBytes + added.deadLetterBytes;
        long addedToVpn = draft.addedBytes() + totals.allBytes + placedBytes;
        // A message needs no room if it takes the place of one that the unit replaces or acknowledges on this endpoint.
        long freedBytes =
                endpoint.settings().isLastValueQueue() ? endpointState.sizeBytes() + addedBytes : -totals.bytes(id);
        Rejection byReserve = freedBytes >= sizeBytes
                ? null
                : AdmissionCheck.forLackOfRoom(endpoint, room.checkReserve(id, sizeBytes, addedToEndpoint, addedToVpn));
        Rejection byHeap =
                totals.messages(id) < 0 ? null : AdmissionCheck.forLackOfHeap(endpoint, room.checkHeap(id), encoded);
        if (totals.passingOn != null) {
            totals.passingOn.waive(id, byReserve, byHeap);
            return null;
        }
        return byReserve == null ? byHeap : byReserve;
    }

    private int partition(EndpointConfig endpoint, Message message) {
        int count = endpoint.settings().partitionCount();
        if (count == 0) {
            return 0;
        }
        Integer hash = PartitionKey.hash(message);
        return PartitionKey.partition(hash == null ? nextPartition++ : hash, count);
    }

    /** Returns the unused part of the VPN's quota. It is negative if the quota was lowered below the current usage. */
    private long freeVpnBytes(Draft draft, UnitTotals totals) {
        long quota = directory.vpn().settings().maxSpoolBytes();
        return quota == 0
                ? Long.MAX_VALUE
                : quota - state.spooledBytes() - state.reservedBytes() - draft.addedBytes() - totals.allBytes;
    }

    private @Nullable RoutingDecision recordRejection(
            long target, Rejection refusal, EncodedMessage encoded, UnitTotals totals) {
        int sizeBytes = encoded.sizeBytes();
        boolean guaranteed = encoded.message().deliveryMode().isGuaranteed();
        EndpointDispatch endpointDispatch = dispatch.endpoint(target);
        if (endpointDispatch != null && refusal.toSender()) {
            endpointDispatch.countRefusal(refusal.code(), sizeBytes, totals.sender);
        } else if (endpointDispatch != null) {
            totals.skipped.add(() -> endpointDispatch.countDiscard(refusal.code(), sizeBytes, guaranteed));
        }
        return refusal.toSender() ? new RoutingDecision.Refused(refusal.rejected()) : null;
    }
}
