package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.LastValues;
import io.reprise.broker.engine.commit.MessagePlacer;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds another broker's messages to one endpoint, without routing them; see {@link io.reprise.broker.model.spi.transfer.Transfers#add}. */
final class ImportOperation extends Operation {
    /** Covers a message's second slot, its keys and its delay, apart from names. */
    private static final int EXTRA_BYTES = 256;

    private static final int MAX_ATTEMPTS = 3;

    private final VpnCore core;
    private final EndpointKey target;
    private final List<ImportedMessage> messages;
    private final List<EncodedMessage> encoded;
    private final CommitTicket ticket;
    private final LastValueTimes times;

    private ImportOperation(
            VpnCore core,
            EndpointKey target,
            List<ImportedMessage> messages,
            List<EncodedMessage> encoded,
            CommitTicket ticket,
            LastValueTimes times) {
        super(core.timeoutMillis());
        this.core = core;
        this.target = target;
        this.messages = messages;
        this.encoded = encoded;
        this.ticket = ticket;
        this.times = times;
    }

    /**
     * Blocks. If the committer lacks last values to compare with, this thread reads them and offers the messages again.
     *
     * @param encoded the content of each of the messages
     */
    static PendingOutcome run(
            VpnCore core,
            EndpointKey target,
            List<ImportedMessage> messages,
            List<EncodedMessage> encoded,
            CommitTicket ticket) {
        LastValueTimes times = new LastValueTimes(core.reader());
        for (int attempt = 1; ; attempt++) {
            PendingOutcome outcome = core.offer(new ImportOperation(core, target, messages, encoded, ticket, times));
            if (!(outcome.await() instanceof CommitOutcome.Rejected) || times.isComplete() || attempt == MAX_ATTEMPTS) {
                return outcome;
            }
            try {
                times.readMissing();
            } catch (StoreUnavailableException | BrokerException | MalformedWireException e) {
                return PendingOutcome.of(unreadable(e.getMessage()));
            }
        }
    }

    private static CommitOutcome.Rejected unreadable(@Nullable String reason) {
        return new CommitOutcome.Rejected(ErrorCode.NOT_STORED, "Cannot read a last value: " + reason);
    }

    @Override
    public int entryBytes() {
        return UnitOperation.entryBytes(encoded, 0)
                + encoded.size() * (EXTRA_BYTES + 3 * target.name().length());
    }

    @Override
    protected boolean decide(Draft draft) {
        EndpointConfig endpoint = core.directory().byName(target.kind(), target.name());
        EndpointState state = endpoint == null ? null : draft.state().endpoint(endpoint.id());
        if (endpoint == null || state == null) {
            settle(new CommitOutcome.Rejected(ErrorCode.NOT_FOUND, target + " does not exist"));
            return true;
        }
        if (!endpoint.settings().lastValueKey().isEmpty() && !draft.isEmpty()) {
            return false; // A value can be compared only once it is committed.
        }
        CommitOutcome refusal =
                TicketDecider.isCancelled(ticket, draft) ? TicketDecider.CANCELLED : checkRoom(endpoint, state, draft);
        if (refusal == null) {
            placeAll(endpoint, draft);
        } else {
            settle(refusal);
        }
        return true;
    }

    private @Nullable CommitOutcome checkRoom(EndpointConfig endpoint, EndpointState state, Draft draft) {
        EndpointSettings settings = endpoint.settings();
        long bytes = 0;
        for (int i = 0; i < encoded.size(); i++) {
            int maxBytes =
                    messages.get(i).deadFrom().isPresent() ? settings.maxDeadLetterBytes() : settings.maxMsgSizeBytes();
            int sizeBytes = encoded.get(i).sizeBytes();
            AdmissionCheck.Rejection rejection = AdmissionCheck.checkMove(
                    endpoint,
                    state,
                    draft.added(endpoint.id()).bytes + bytes,
                    settings.maxSpoolBytes(),
                    sizeBytes,
                    maxBytes);
            if (rejection == null) {
                rejection = AdmissionCheck.forLackOfRoom(
                        endpoint,
                        core.room()
                                .check(
                                        endpoint.id(),
                                        sizeBytes,
                                        draft.added(endpoint.id()).bytes + bytes,
                                        draft.addedBytes() + bytes));
            }
            if (rejection != null) {
                return rejection.rejected();
            }
            bytes += sizeBytes;
        }
        long quota = core.directory().vpn().settings().maxSpoolBytes();
        long used = draft.state().spooledBytes() + draft.state().reservedBytes() + draft.addedBytes();
        return quota == 0 || used + bytes <= quota
                ? null
                : new CommitOutcome.Rejected(
                        ErrorCode.VPN_QUOTA_EXCEEDED, "The VPN has reached its maxMsgSpoolUsage of " + quota + " B");
    }

    private void placeAll(EndpointConfig endpoint, Draft draft) {
        int[] current;
        try {
            current = IntStream.range(0, messages.size())
                    .filter(i -> !isSuperseded(messages.get(i).message(), endpoint, draft))
                    .toArray();
        } catch (BrokerException | MalformedWireException e) {
            settle(unreadable(e.getMessage()));
            return;
        }
        if (!times.isComplete()) {
            settle(unreadable("it keeps being replaced"));
            return;
        }
        for (int i : current) {
            place(messages.get(i), encoded.get(i), endpoint, draft);
        }
        TicketDecider.commit(ticket, draft);
        draft.include(this, Outcomes.DONE);
    }

    /** Whether a waiting message with the same last-value key was sent later, and so would have replaced this one. */
    private boolean isSuperseded(Message message, EndpointConfig endpoint, Draft draft) {
        MessageKeys keys = MessageKeys.NONE.withLastValue(
                message, endpoint.id(), endpoint.settings().lastValueKey());
        long waitingId =
                message.deliveryTimeMillis() > draft.nowMillis() ? 0 : LastValues.withKey(endpoint, keys, draft);
        return waitingId != 0 && times.isSentAfter(waitingId, message.senderTimestampMillis());
    }

    /**
     * A topic's message, and a dead letter, arrives as a moved message [LOG.md L13]. Its original is on no endpoint, and is marked as
     * direct so that it takes no position on its topic.
     */
    private void place(ImportedMessage imported, EncodedMessage content, EndpointConfig endpoint, Draft draft) {
        Message message = content.message();
        MessageKeys keys = keys(message, draft);
        Placement placement = AdmissionCheck.placement(
                endpoint,
                PartitionKey.on(endpoint, PartitionKey.hash(message), 0),
                message.priority(),
                imported.expirationMillis(),
                draft.nowMillis());
        BodyLocation body = PublishAcceptor.storeBody(content, draft);
        MessageSlot slot = slot(imported, content, body, false, draft)
                .withKeys(keys.withLastValue(
                        message, endpoint.id(), endpoint.settings().lastValueKey()));
        if (message.topic().isQueueTopic() && imported.deadFrom().isEmpty()) {
            add(slot.withPlacements(List.of(placement)), draft);
        } else {
            long rootMsgId = add(
                            slot(imported, content, body, !message.topic().isQueueTopic(), draft)
                                    .withKeys(keys),
                            draft)
                    .msgId();
            add(
                    slot.movedTo(placement, imported.expirationMillis(), alias(rootMsgId, imported, endpoint, draft)),
                    draft);
        }
    }

    /** Records a duplicate id that is new, so that a sender's repetition after the move is still detected. */
    private MessageKeys keys(Message message, Draft draft) {
        MessageKeys keys = MessageKeys.of(
                message,
                name -> Optional.ofNullable(core.directory().resolve(EndpointKind.QUEUE, name))
                        .map(EndpointConfig::id)
                        .orElse(0L));
        KeyDigest id = keys.duplicateId();
        boolean isNew = id != null
                && !draft.duplicateIds().contains(id, core.directory().vpn().settings())
                && !draft.duplicateIds().isPrepared(id);
        return new MessageKeys(keys.group(), isNew ? id : null, null, false, Map.of());
    }

    private Alias alias(long rootMsgId, ImportedMessage imported, EndpointConfig endpoint, Draft draft) {
        DeathReason reason = imported.expired() ? DeathReason.TTL : DeathReason.REDELIVERY;
        return imported.deadFrom()
                .map(key -> core.directory().byName(key.kind(), key.name()))
                .map(source -> new Alias(
                        rootMsgId,
                        true,
                        source.id(),
                        source.name(),
                        new DeadLetterEvent(
                                reason,
                                source.name(),
                                draft.nowMillis(),
                                0,
                                0,
                                source.kind() == EndpointKind.TOPIC_ENDPOINT)))
                .orElseGet(() -> Alias.ofCopy(rootMsgId, endpoint.id(), endpoint.name()));
    }

    private MessageSlot add(MessageSlot slot, Draft draft) {
        return MessagePlacer.place(slot, draft.state(), core.directory(), draft);
    }

    private static MessageSlot slot(
            ImportedMessage imported, EncodedMessage content, BodyLocation body, boolean direct, Draft draft) {
        Message message = content.message();
        return new MessageSlot(
                0,
                message.topic().text(),
                content.sizeBytes(),
                message.priority(),
                message.deliveryMode() == DeliveryMode.PERSISTENT,
                false,
                draft.timeMillis(),
                imported.expirationMillis(),
                SubjectPosition.NONE,
                List.of(),
                body,
                message.dmqEligible(),
                message.deliveryTimeMillis(),
                direct,
                null);
    }
}
