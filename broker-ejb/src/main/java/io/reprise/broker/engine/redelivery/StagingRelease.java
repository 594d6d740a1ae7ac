package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.MessagePlacer;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Moves the oldest messages of a staging queue to their endpoint [LOG.md L13]. They were admitted when they were published, so the
 * endpoint's quota does not apply.
 */
public final class StagingRelease extends Operation {
    private static final System.Logger LOG = SafeLogger.of(StagingRelease.class);
    private static final int BATCH_SIZE = 1_000;

    private final VpnCore core;
    private final EndpointConfig endpoint;
    private final EndpointDispatch staging;
    private final Map<Long, Optional<Staged>> read = new HashMap<>();
    private final List<Long> reserved = new ArrayList<>();
    private int entryBytes;

    private record Staged(MessageSlot slot, @Nullable Integer keyHash) {}

    /** Reads the messages that are there already, and so may block on the database. */
    public StagingRelease(VpnCore core, EndpointConfig staging, EndpointConfig endpoint) {
        super(core.timeoutMillis());
        this.core = core;
        this.endpoint = endpoint;
        this.staging = core.dispatchOf(staging);
        List<Long> msgIds = core.callOnCommitter(this::oldest);
        msgIds.forEach(msgId -> read.put(msgId, readOne(msgId)));
        batch(msgIds);
    }

    private List<Long> oldest(VpnState state) {
        return MessagePages.after(state, staging.config().id(), 0, BATCH_SIZE);
    }

    /** Ends before the first message that would need the database. The next release reads that one. */
    private List<Staged> batch(List<Long> msgIds) {
        List<Staged> batch = msgIds.stream()
                .takeWhile(this::isKnown)
                .flatMap(msgId -> read.getOrDefault(msgId, Optional.empty()).stream())
                .toList();
        entryBytes = 64 + Draft.moveBytes(batch.stream().map(Staged::slot).toList());
        return batch;
    }

    /** Whether a message's place on the endpoint depends on its properties. */
    public static boolean needsContent(EndpointConfig endpoint) {
        return !endpoint.settings().lastValueKey().isEmpty()
                || endpoint.settings().partitionCount() > 0;
    }

    private Optional<Staged> readOne(long msgId) {
        return staged(msgId, core.reader()::slot, core.reader()::read);
    }

    private boolean isKnown(long msgId) {
        if (!read.containsKey(msgId)) {
            staged(msgId, core.reader()::cachedSlot, core.reader()::cached)
                    .ifPresent(staged -> read.put(msgId, Optional.of(staged)));
        }
        return read.containsKey(msgId);
    }

    private Optional<Staged> staged(
            long msgId, LongFunction<@Nullable MessageSlot> slots, LongFunction<@Nullable StoredContent> contents) {
        if (needsContent(endpoint)) {
            try {
                return Optional.ofNullable(contents.apply(msgId)).map(this::withKeys);
            } catch (BrokerException | MalformedWireException damaged) {
                // A damaged body must not keep the later messages back [LOG.md L11].
                LOG.log(System.Logger.Level.WARNING, "Held message " + msgId + " is damaged", damaged);
            }
        }
        return Optional.ofNullable(slots.apply(msgId)).map(slot -> new Staged(slot, null));
    }

    private Staged withKeys(StoredContent stored) {
        Message message = MessageCodec.decode(stored.content());
        MessageKeys keys = stored.slot()
                .keys()
                .withLastValue(message, endpoint.id(), endpoint.settings().lastValueKey());
        return new Staged(stored.slot().withKeys(keys), PartitionKey.hash(message));
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    /** Includes the latest arrivals, if they are still cached. Otherwise a busy sender would keep the staging queue from ever being empty. */
    @Override
    protected boolean decide(Draft draft) {
        if (!draft.isEmpty()) {
            return false;
        }
        if (core.directory().byId(endpoint.id()) == null) {
            settle(new CommitOutcome.Rejected(ErrorCode.NOT_FOUND, endpoint.label() + " has been deleted"));
            return true;
        }
        List<Staged> batch = batch(oldest(draft.state()));
        core.directory().stagingQueues().beginRelease(staging.config(), endpoint);
        batch.forEach(staged -> move(staged, draft));
        draft.seal(); // The next publish must see the committed result.
        draft.include(this, new CommitOutcome.Stored(0, reserved.size()));
        return true;
    }

    private void move(Staged staged, Draft draft) {
        MessageSlot slot = staged.slot();
        AckRef ref = staging.ref(slot.msgId(), slot.sizeBytes());
        if (!draft.isRemovable(ref) || !staging.reservations().reserve(slot.msgId())) {
            return;
        }
        reserved.add(slot.msgId());
        Placement placement = AdmissionCheck.placement(
                endpoint,
                PartitionKey.on(endpoint, staged.keyHash(), 0),
                slot.priority(),
                slot.senderExpirationMillis(),
                draft.nowMillis());
        Alias alias = Alias.ofCopy(slot.rootMsgId(), endpoint.id(), endpoint.name());
        // Its sender can still replace or cancel a scheduled message.
        MessageKeys keys = new MessageKeys(
                slot.keys().group(),
                null,
                slot.keys().schedule(),
                false,
                slot.keys().lastValues());
        MessagePlacer.place(
                slot.movedTo(placement, slot.senderExpirationMillis(), alias).withKeys(keys),
                draft.state(),
                core.directory(),
                draft);
        draft.remove(ref, Effect.Removal.PURGED);
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            staging.reservations().restore(reserved);
        }
    }
}
