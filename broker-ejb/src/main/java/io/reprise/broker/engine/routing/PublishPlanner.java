package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Admission;
import io.reprise.broker.engine.commit.Admission.Refusal;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.LogRoom;
import io.reprise.broker.engine.commit.LogRoom.Verdict;
import io.reprise.broker.engine.commit.Overflow;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.Planned;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.PublisherName;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.PublisherWindow;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Routes a publish: it finds the matching endpoints, checks whether each admits the message, and decides whether the
 * message is stored. It considers the committed state, the draft and the unit's earlier messages, and changes none of
 * them. Used only by the committer thread.
 */
final class PublishPlanner {
    private final VpnState state;
    private final EndpointDirectory directory;
    private final VpnDispatch dispatch;
    private final RoutingTable routing;
    private final Overflow overflow;
    private final LogRoom log;
    /** The round-robin counter for messages without a partition key. */
    private int spread;

    PublishPlanner(
            VpnState state,
            EndpointDirectory directory,
            VpnDispatch dispatch,
            RoutingTable routing,
            Overflow overflow,
            LogRoom log) {
        this.state = state;
        this.directory = directory;
        this.dispatch = dispatch;
        this.routing = routing;
        this.overflow = overflow;
        this.log = log;
    }

    /**
     * Returns a decision for each message, in order. If a message is rejected, or the replay log has no room for the
     * unit, the list contains only that result.
     *
     * @param username the user that scopes the messages' publisher ids
     * @param acknowledged the messages that the unit removes, whose quota is available to its publishes
     */
    List<Planned> plan(String username, List<EncodedMessage> messages, List<AckRef> acknowledged, Draft draft) {
        if (messages.isEmpty()) {
            return List.of();
        }
        List<Planned> planned = new ArrayList<>(messages.size());
        Own own = new Own(username);
        acknowledged.forEach(ack -> own.add(ack.endpointId(), -1, -ack.sizeBytes()));
        for (EncodedMessage message : messages) {
            Planned next = plan(message, draft, own);
            if (next instanceof Planned.Refused) {
                return List.of(next);
            }
            planned.add(next);
        }
        Verdict room = log.verdict(own.loggedBytes, draft);
        if (room != Verdict.FITS) {
            return List.of(new Planned.NoRoom(room, own.loggedBytes));
        }
        own.skipped.forEach(Runnable::run);
        return planned;
    }

    /** The unit's own additions so far, before it is known whether the unit will be stored. */
    private static final class Own {
        final String username;
        final Map<Long, long[]> messagesAndBytes = new HashMap<>(2);
        final Set<PublisherAccepted> publishers = new HashSet<>(2);
        final Map<String, Long> highestSequences = new HashMap<>(2);
        /** The bytes added to all endpoints. */
        long allBytes;
        /** The bytes added to the replay log. */
        long loggedBytes;
        /** Actions that count silent discards by endpoints. They run only if the whole unit is accepted. */
        final List<Runnable> skipped = new ArrayList<>(0);

        Own(String username) {
            this.username = username;
        }

        void accept(PublisherAccepted publisher) {
            publishers.add(publisher);
            highestSequences.merge(publisher.publisherId(), publisher.sequence(), Math::max);
        }

        long messages(long endpointId) {
            long[] sums = messagesAndBytes.get(endpointId);
            return sums == null ? 0 : sums[0];
        }

        long bytes(long endpointId) {
            long[] sums = messagesAndBytes.get(endpointId);
            return sums == null ? 0 : sums[1];
        }

        void add(long endpointId, int messages, long bytes) {
            long[] sums = messagesAndBytes.computeIfAbsent(endpointId, none -> new long[2]);
            sums[0] += messages;
            sums[1] += bytes;
            allBytes += bytes;
        }
    }

    private Planned plan(EncodedMessage encoded, Draft draft, Own own) {
        Message message = encoded.message();
        PublisherStamp stamp = message.publisher();
        PublisherAccepted publisher = null;
        if (stamp != null && message.deliveryMode().isGuaranteed()) {
            String user = stamp.username() == null ? own.username : stamp.username();
            publisher = new PublisherAccepted(PublisherName.of(user, stamp.publisherId()), stamp.sequence());
            Planned known = known(publisher, stamp, encoded, draft, own);
            if (known != null) {
                return known;
            }
        }
        long[] targets = targets(message);
        if (targets == null) {
            String queue = message.topic().queueName();
            return new Planned.Refused(new Rejected(ErrorCode.NO_SUCH_QUEUE, "queue '" + queue + "' does not exist"));
        }
        boolean hearsOfIt = message.deliveryMode().isGuaranteed();
        if (targets.length == 0 && hearsOfIt && directory.vpn().settings().rejectsUnmatched()) {
            return new Planned.Refused(new Rejected(
                    ErrorCode.NO_SUBSCRIPTION_MATCH,
                    "no endpoint subscribes to topic '" + message.topic().text() + "'"));
        }
        long expirationMillis = Admission.deadline(draft.nowMillis(), message.ttlMillis());
        List<Placement> placements = new ArrayList<>(targets.length);
        for (long target : targets) {
            Planned refused = place(target, encoded, expirationMillis, draft, own, placements);
            if (refused != null) {
                return refused;
            }
        }
        placements.forEach(placement -> own.add(placement.endpointId(), 1, encoded.sizeBytes()));
        if (publisher != null) {
            own.accept(publisher);
        }
        // A direct message is logged only if an endpoint promoted it.
        boolean logged = (hearsOfIt || !placements.isEmpty()) && log.takes(message.topic());
        own.loggedBytes += logged ? encoded.sizeBytes() : 0;
        return new Planned.Accepted(encoded, placements, expirationMillis, publisher, logged);
    }

    private @Nullable Planned known(
            PublisherAccepted publisher, PublisherStamp stamp, EncodedMessage encoded, Draft draft, Own own) {
        if (draft.hasPublisher(publisher) || own.publishers.contains(publisher)) {
            return new Planned.Duplicate(encoded);
        }
        if (state.isPrepared(publisher) || draft.isPrepared(publisher)) {
            return new Planned.Refused(new Rejected(
                    ErrorCode.BACK_PRESSURE,
                    "sequence " + stamp.sequence() + " of publisher '" + stamp.publisherId()
                            + "' is in a prepared branch whose outcome is pending"));
        }
        PublisherWindow window = state.publisher(publisher.publisherId());
        PublisherWindow.Known known = window == null ? PublisherWindow.Known.NEW : window.known(publisher.sequence());
        long highest = Math.max(
                draft.highestSequence(publisher.publisherId()),
                own.highestSequences.getOrDefault(publisher.publisherId(), -1L));
        if (known == PublisherWindow.Known.NEW && publisher.sequence() < highest - PublisherWindow.WIDTH) {
            known = PublisherWindow.Known.BELOW_WINDOW;
        }
        return switch (known) {
            case NEW -> null;
            case ACCEPTED -> new Planned.Duplicate(encoded);
            case BELOW_WINDOW ->
                new Planned.Refused(new Rejected(
                        ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW,
                        "sequence " + stamp.sequence() + " of publisher '" + stamp.publisherId() + "' is more than "
                                + PublisherWindow.WIDTH + " below the highest accepted"));
        };
    }

    /** Returns the matching endpoints, or null if the message is sent to a queue that does not exist. */
    private long @Nullable [] targets(Message message) {
        if (routing.addressesMissingQueue(message.topic())) {
            return null;
        }
        return routing.match(message.topic()).toArray();
    }

    private @Nullable Planned place(
            long target,
            EncodedMessage encoded,
            long expirationMillis,
            Draft draft,
            Own own,
            List<Placement> placements) {
        EndpointConfig endpoint = directory.byId(target);
        EndpointState on = state.endpoint(target);
        if (endpoint == null || on == null || !directory.keeps(endpoint, encoded.message())) {
            return null;
        }
        if (!encoded.message().deliveryMode().isGuaranteed() && !endpoint.takesDirect()) {
            return null;
        }
        Draft.Added added = draft.added(target);
        long taken = (long) placements.size() * encoded.sizeBytes();
        long addedBytes = added.bytes + own.bytes(target);
        Refusal refusal = Admission.refusal(
                endpoint,
                on,
                added.messages + own.messages(target),
                addedBytes,
                overflow.limitBytes(endpoint, on, added.bytes),
                vpnRoom(draft, own) - taken,
                encoded);
        if (refusal != null) {
            boolean isDirect = !encoded.message().deliveryMode().isGuaranteed();
            return refused(target, isDirect ? refusal.silent() : refusal, own);
        }
        overflow.admitted(endpoint, on, addedBytes + encoded.sizeBytes(), draft);
        int partition = partition(endpoint, encoded.message());
        placements.add(Admission.placement(
                endpoint, partition, encoded.message().priority(), expirationMillis, draft.nowMillis()));
        return null;
    }

    private int partition(EndpointConfig endpoint, Message message) {
        int count = endpoint.settings().partitionCount();
        if (count == 0) {
            return 0;
        }
        Integer hash = PartitionKey.hash(message);
        return PartitionKey.partition(hash == null ? spread++ : hash, count);
    }

    /** Returns the unused part of the VPN's quota. It is negative if the quota was lowered below the current usage. */
    private long vpnRoom(Draft draft, Own own) {
        long quota = directory.vpn().settings().maxSpoolBytes();
        return quota == 0
                ? Long.MAX_VALUE
                : quota - state.spooledBytes() - state.reservedBytes() - draft.addedBytes() - own.allBytes;
    }

    private @Nullable Planned refused(long target, Refusal refusal, Own own) {
        EndpointDispatch counted = dispatch.endpoint(target);
        if (counted != null && refusal.toSender()) {
            counted.refused(refusal.code(), true);
        } else if (counted != null) {
            own.skipped.add(() -> counted.refused(refusal.code(), false));
        }
        return refusal.toSender() ? new Planned.Refused(refusal.rejected()) : null;
    }
}
