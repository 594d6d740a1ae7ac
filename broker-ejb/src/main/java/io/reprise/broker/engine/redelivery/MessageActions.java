package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.state.BacklogAudit;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An administrator's actions on an endpoint's messages. Each batch is read on the caller's thread, reserved, and
 * submitted to the VPN's commit thread as one operation [LOG.md L19]. Not thread-safe.
 */
final class MessageActions {
    private static final int BATCH_SIZE = 1_000;

    /** A retry costs the commit thread about three times as much as a deletion [LOG.md L56]. */
    private static final int SELECTED_BATCH_SIZE = 500;

    /** To remove a message from the middle of a backlog, the commit thread may search every partition. This bounds a batch's searches. */
    private static final int MAX_SEARCHED_PARTITIONS = 50_000;

    private final VpnCore core;
    private final EndpointConfig endpoint;
    private final EndpointDispatch dispatch;
    private final ActionRange range;
    private final Map<Long, Integer> damagedSizes = new HashMap<>();

    MessageActions(VpnCore core, EndpointConfig endpoint, EndpointDispatch dispatch) {
        this(core, endpoint, dispatch, ActionRange.ALL);
    }

    MessageActions(VpnCore core, EndpointConfig endpoint, EndpointDispatch dispatch, ActionRange range) {
        this.core = core;
        this.endpoint = endpoint;
        this.dispatch = dispatch;
        this.range = range;
    }

    /** A selected message without its body, because a batch of bodies could be large. See {@link DeadMessage}. */
    private record Candidate(
            MessageSlot slot,
            boolean isDamaged,
            long ttlMillis,
            @Nullable Integer keyHash) {}

    // ---- retry ----

    RetryResult retry(@Nullable Selector selector) {
        RetryCounts counts = new RetryCounts();
        forEachBatch(
                selector,
                msgId -> selector != null || !countIfHeadIsDamaged(msgId, counts),
                batch -> retry(batch, counts));
        return counts.result();
    }

    /** A message without metadata cannot be a {@link Candidate}, but it stays, so the result must count it. */
    private boolean countIfHeadIsDamaged(long msgId, RetryCounts counts) {
        boolean isDamaged = core.reader().slot(msgId) == null && isPresent(msgId);
        if (isDamaged) {
            counts.addBlocked(new RetryBlocker(RetryObstacle.DAMAGED, "its metadata cannot be read"));
        }
        return isDamaged;
    }

    boolean retryOne(long msgId) {
        RetryCounts counts = new RetryCounts();
        retry(List.of(readExisting(msgId)), counts);
        RetryBlocker blocker = counts.lastBlocker;
        if (blocker != null) {
            throw notAllowed(
                    msgId,
                    "cannot be retried to its source endpoint: "
                            + blocker.obstacle().text() + ", " + blocker.text());
        }
        return true;
    }

    long editAndRetry(long msgId, String text, long originBits) {
        MessageSlot slot = requireReadable(msgId);
        Message original = readMessage(msgId);
        if (original == null || slot.deadLetter() == null) {
            throw notAllowed(msgId, "is not a dead letter");
        }
        EncodedMessage corrected =
                EditOperation.corrected(original, new ReplicationGroupMsgId(originBits, slot.rootMsgId()), text);
        if (!dispatch.reservations().reserve(msgId)) {
            throw notAllowed(
                    msgId, "is " + dispatch.status(msgId).state().text() + "; allowed: one that is not in flight");
        }
        return core.offer(new EditOperation(core, dispatch, slot, corrected))
                .await()
                .orThrow()
                .firstMsgId();
    }

    private void retry(List<Candidate> batch, RetryCounts counts) {
        List<DeadMessage> reserved = new ArrayList<>();
        for (Candidate candidate : batch) {
            MessageSlot slot = candidate.slot();
            if (slot.deadLetter() == null) {
                counts.addBlocked(
                        new RetryBlocker(RetryObstacle.NOT_DEAD, "it was published to this queue, not dead-lettered"));
            } else if (candidate.isDamaged()) {
                counts.addBlocked(new RetryBlocker(RetryObstacle.DAMAGED, "its content cannot be read"));
            } else if (!dispatch.reservations().reserveEvenIfCorrupt(slot.msgId())) {
                counts.addBlocked(new RetryBlocker(
                        RetryObstacle.NOT_FREE, "the message is in flight or held by a prepared XA transaction"));
            } else {
                reserved.add(new DeadMessage(slot, candidate.ttlMillis(), candidate.keyHash()));
            }
        }
        if (!reserved.isEmpty()) {
            RetryOperation retry = core.offer(new RetryOperation(dispatch, reserved, core));
            counts.retried += retry.await().orThrow().messages();
            retry.blockers().forEach(counts::addBlocked);
        }
    }

    private static final class RetryCounts {
        private final Map<RetryObstacle, Long> notRetried = new EnumMap<>(RetryObstacle.class);
        private @Nullable RetryBlocker lastBlocker;
        private long retried;

        void addBlocked(RetryBlocker blocker) {
            lastBlocker = blocker;
            notRetried.merge(blocker.obstacle(), 1L, Long::sum);
        }

        RetryResult result() {
            return new RetryResult(retried, notRetried);
        }
    }

    // ---- delete ----

    /** Deletes the available messages that match, or all. Staged ones go first, so that none escapes through a concurrent release. */
    long purge(@Nullable Selector selector) {
        if (range.group() != null) {
            return delete(selector);
        }
        EndpointConfig staging = core.directory().stagingQueues().of(endpoint);
        EndpointDispatch staged = staging == null ? null : core.dispatch().endpoint(staging.id());
        long deleted = staged == null ? 0 : new MessageActions(core, staged.config(), staged, range).purge(selector);
        return deleted + (selector == null ? deleteAll() : delete(selector));
    }

    /** Reads no bodies. */
    private long deleteAll() {
        long lastMsgId = lastMsgId();
        long deleted = 0;
        while (true) {
            List<Long> reserved = dispatch.reservations().reserve(BATCH_SIZE, lastMsgId);
            if (reserved.isEmpty()) {
                return deleted;
            }
            delete(reserved);
            deleted += reserved.size();
        }
    }

    private long delete(@Nullable Selector selector) {
        long[] deleted = {0};
        forEachBatch(selector, batch -> {
            List<Long> reserved = batch.stream()
                    .map(candidate -> candidate.slot().msgId())
                    .filter(dispatch.reservations()::reserveEvenIfCorrupt)
                    .toList();
            if (!reserved.isEmpty()) {
                delete(reserved);
            }
            deleted[0] += reserved.size();
        });
        return deleted[0];
    }

    boolean deleteOne(long msgId) {
        requirePresent(msgId);
        if (!dispatch.reservations().reserveEvenIfCorrupt(msgId)) {
            throw notAllowed(
                    msgId, "is " + dispatch.status(msgId).state().text() + "; allowed: one that is not in flight");
        }
        delete(List.of(msgId));
        return true;
    }

    void delete(List<Long> reserved) {
        core.offer(new RemoveOperation(dispatch, refs(reserved), Removal.PURGED, core.timeoutMillis()))
                .await()
                .orThrow();
    }

    private List<AckRef> refs(List<Long> reserved) {
        List<AckRef> refs = new ArrayList<>(reserved.size());
        boolean done = false;
        try {
            for (long msgId : reserved) {
                MessageSlot slot = core.reader().slot(msgId);
                refs.add(dispatch.ref(msgId, slot == null ? damagedSize(msgId) : slot.sizeBytes()));
            }
            done = true;
            return refs;
        } finally {
            if (!done) {
                dispatch.reservations().restore(reserved);
            }
        }
    }

    /** The stored size is damaged, so it is derived from the quota usage that no readable message accounts for. */
    private int damagedSize(long msgId) {
        while (!damagedSizes.containsKey(msgId)) {
            Optional<BacklogAudit> before = audit(msgId);
            if (before.isEmpty()) {
                return 0;
            }
            BacklogAudit.Result result = before.get().run(core.store(), core.entries());
            // A message that was consumed and reclaimed during the audit looks unreadable too.
            if (audit(msgId)
                    .filter(after -> result.unreadable().stream().allMatch(after::contains))
                    .isPresent()) {
                damagedSizes.put(msgId, 0);
                damagedSizes.putAll(result.estimatedSizes());
            }
        }
        return damagedSizes.getOrDefault(msgId, 0);
    }

    private Optional<BacklogAudit> audit(long msgId) {
        return core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .filter(endpointState -> endpointState.contains(msgId))
                .map(endpointState -> new BacklogAudit(endpointState, endpointState.generationOf(msgId))));
    }

    // ---- dead letters ----

    EndpointName requireDeadMessageQueue() {
        return endpoint.settings()
                .deadMsgQueue()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        endpoint.label()
                                + " has no dead message queue to move messages to; allowed: one with deadMsgQueue"));
    }

    long deadLetter(@Nullable Selector selector) {
        requireDeadMessageQueue();
        long[] moved = {0};
        forEachBatch(selector, batch -> {
            List<MessageSlot> reserved = batch.stream()
                    .filter(candidate -> !candidate.isDamaged())
                    .map(Candidate::slot)
                    .filter(slot -> dispatch.reservations().reserve(slot.msgId()))
                    .toList();
            if (!reserved.isEmpty()) {
                moved[0] += core.offer(new DeadLetterOperation(dispatch, reserved, DeathReason.ADMIN, core))
                        .await()
                        .orThrow()
                        .messages();
            }
        });
        return moved[0];
    }

    // ---- delayed messages ----

    long releaseDelayed() {
        long lastMsgId = core.summary().lastMsgId();
        long released = 0;
        long after = 0;
        while (true) {
            List<Long> batch = dispatch.delayedAfter(after, BATCH_SIZE).stream()
                    .filter(msgId -> msgId <= lastMsgId)
                    .toList();
            if (batch.isEmpty()) {
                return released;
            }
            released += endDelays(core, dispatch, batch).await().orThrow().messages();
            after = batch.get(batch.size() - 1);
        }
    }

    boolean releaseOne(long msgId) {
        requirePresent(msgId);
        MessageState state = dispatch.status(msgId).state();
        if (state != MessageState.DELAYED) {
            throw notAllowed(msgId, "is " + state.text() + "; allowed: one that is delayed");
        }
        endDelays(core, dispatch, List.of(msgId)).await().orThrow();
        return true;
    }

    static PendingOutcome endDelays(VpnCore core, EndpointDispatch dispatch, List<Long> msgIds) {
        return core.writeAndCount(32 * msgIds.size(), draft -> {
            int released = 0;
            for (long msgId : msgIds) {
                AckRef ref = dispatch.ref(msgId, 0);
                EndpointState endpointState = draft.state().endpoint(ref.endpointId());
                if (endpointState != null && draft.isRemovable(ref) && endpointState.delayedUntilMillis(msgId) != 0) {
                    draft.addEffect(new Delayed(ref.endpointId(), ref.generation(), msgId, 0));
                    released++;
                }
            }
            return released;
        });
    }

    // ---- reading ----

    /** Returns up to {@code max} matching messages with ids up to {@code lastMsgId} that have failed before. */
    List<Long> failedBefore(@Nullable Selector selector, long lastMsgId, int max) {
        List<Long> found = new ArrayList<>();
        forEachBatch(
                selector,
                msgId -> found.size() < max && msgId <= lastMsgId && dispatch.attempts(msgId) > 0,
                batch -> batch.stream()
                        .limit(max - found.size())
                        .forEach(candidate -> found.add(candidate.slot().msgId())));
        return found;
    }

    private void forEachBatch(@Nullable Selector selector, Consumer<List<Candidate>> work) {
        forEachBatch(selector, msgId -> true, work);
    }

    /** @param wanted tests a message before its body is read */
    private void forEachBatch(@Nullable Selector selector, Predicate<Long> wanted, Consumer<List<Candidate>> work) {
        long lastMsgId = lastMsgId();
        long from = 0;
        while (true) {
            List<Long> ids =
                    idsAfter(from).stream().filter(msgId -> msgId <= lastMsgId).toList();
            if (ids.isEmpty()) {
                return;
            }
            work.accept(ids.stream()
                    .filter(wanted)
                    .map(msgId -> read(msgId, selector))
                    .flatMap(Optional::stream)
                    .toList());
            from = ids.get(ids.size() - 1);
        }
    }

    private long lastMsgId() {
        return Math.min(range.throughMsgId(), core.callOnCommitter(VpnState::lastMsgId));
    }

    private List<Long> idsAfter(long msgId) {
        int size = Math.min(
                SELECTED_BATCH_SIZE,
                MAX_SEARCHED_PARTITIONS / Math.max(1, endpoint.settings().partitionCount()));
        return range.group() != null
                ? range.group().read(msgId, size)
                : core.callOnCommitter(state -> MessagePages.after(state, endpoint.id(), msgId, size));
    }

    /** Returns empty if the message is gone or does not match. A corrupt message matches no selector. */
    private Optional<Candidate> read(long msgId, @Nullable Selector selector) {
        MessageSlot slot = core.reader().slot(msgId);
        Message message = slot == null ? null : readMessage(msgId);
        if (slot == null || selector != null && !matchesSelector(slot, message, selector)) {
            return Optional.empty();
        }
        return Optional.of(
                message == null
                        ? new Candidate(slot, true, 0, null)
                        : new Candidate(withLastValue(slot, message), false, message.ttlMillis(), KeyHash.of(message)));
    }

    /** Adds a dead letter's last-value key on the endpoint to which a retry would return it. */
    private MessageSlot withLastValue(MessageSlot slot, Message message) {
        EndpointConfig source = ReturnPath.of(slot.alias(), core.directory()).next(core.directory());
        return source == null
                ? slot
                : slot.withKeys(slot.keys()
                        .withLastValue(message, source.id(), source.settings().lastValueKey()));
    }

    private boolean matchesSelector(MessageSlot slot, @Nullable Message message, Selector selector) {
        int deliveryCount = dispatch.status(slot.msgId()).attempts() + 1;
        return message != null
                && selector.matches(
                        new ArrivedMessage(message, slot.spooledTimeMillis()), deliveryCount, slot.deadLetter());
    }

    private @Nullable Message readMessage(long msgId) {
        try {
            StoredContent stored = core.reader().read(msgId);
            return stored == null ? null : MessageCodec.decode(stored.content());
        } catch (BrokerException | MalformedWireException damaged) {
            return null;
        }
    }

    /** Returns the metadata of a message that is on the endpoint and can be read. */
    MessageSlot requireReadable(long msgId) {
        Candidate candidate = readExisting(msgId);
        if (candidate.isDamaged()) {
            throw notAllowed(msgId, "is damaged and can only be deleted");
        }
        return candidate.slot();
    }

    private Candidate readExisting(long msgId) {
        requirePresent(msgId);
        return read(msgId, null).orElseThrow(() -> {
            requirePresent(msgId);
            return notAllowed(msgId, "is damaged and can only be deleted");
        });
    }

    void requirePresent(long msgId) {
        if (!isPresent(msgId)) {
            throw missing(msgId);
        }
    }

    private boolean isPresent(long msgId) {
        return core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpoint.id()))
                .map((EndpointState endpointState) -> endpointState.contains(msgId))
                .orElse(false));
    }

    private BrokerException missing(long msgId) {
        return new BrokerException(ErrorCode.NOT_FOUND, "message " + msgId + " is not on " + endpoint.label());
    }

    BrokerException notAllowed(long msgId, String reason) {
        return new BrokerException(
                ErrorCode.NOT_ALLOWED, "message " + msgId + " on " + endpoint.label() + " " + reason);
    }
}
