package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.testing.JournalEntry;
import io.reprise.broker.model.spi.testing.JournalEntry.Arrival;
import io.reprise.broker.model.spi.testing.JournalEntry.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one VPN during one test, with their content and outcomes. It is derived from commits, so it shows only what
 * took effect. It outlives a restart of the VPN. Thread-safe.
 */
final class Journal {
    private static final int MAX_RECORDS = 200_000;
    private static final long MAX_BYTES = 64_000_000;

    private final List<Seen> messages = new ArrayList<>();
    private final Map<Long, Seen> byMsgId = new HashMap<>();
    private final Map<Position, Progress> queued = new HashMap<>();
    private int records;
    private long bytes;

    private record Seen(long msgId, Message message, boolean published, List<Progress> arrivals) {}

    private record Position(long endpointId, long msgId) {}

    private static final class Progress {
        final EndpointConfig endpoint;
        final boolean deadLetter;
        int attempts;
        Outcome outcome = Outcome.QUEUED;

        @Nullable
        DeathReason reason;

        @Nullable
        DeliveryFailure failure;

        Progress(EndpointConfig endpoint, boolean deadLetter) {
            this.endpoint = endpoint;
            this.deadLetter = deadLetter;
        }

        Arrival view() {
            return new Arrival(endpoint.kind(), endpoint.name(), deadLetter, attempts, outcome, reason, failure);
        }
    }

    synchronized List<JournalEntry> entries() {
        if (isFull()) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "The test's messages exceed what the broker records for assertions: " + MAX_RECORDS
                            + " publications and arrivals, or " + MAX_BYTES + " B");
        }
        return messages.stream()
                .map(seen -> new JournalEntry(
                        seen.msgId(),
                        seen.message(),
                        seen.published(),
                        seen.arrivals().stream().map(Progress::view).toList()))
                .toList();
    }

    synchronized void clear() {
        messages.clear();
        byMsgId.clear();
        queued.clear();
        records = 0;
        bytes = 0;
    }

    synchronized void publishedDirect(Message message) {
        if (!isFull()) {
            add(0, message, true);
        }
    }

    synchronized void committed(EntryHead head, EndpointDirectory directory, Function<MessageSlot, Message> content) {
        if (isFull()) {
            return;
        }
        for (MessageSlot slot : head.messages()) {
            Alias alias = slot.alias();
            if (alias == null) {
                stored(head, slot, content.apply(slot));
            } else if (alias.dead()) {
                deadLettered(alias);
            }
            for (Placement placement : slot.placements()) {
                arrived(
                        slot.rootMsgId(),
                        new Position(placement.endpointId(), slot.msgId()),
                        alias != null && alias.dead(),
                        directory);
            }
        }
        head.effects().forEach(effect -> apply(effect, directory));
    }

    private boolean isFull() {
        return records > MAX_RECORDS || bytes > MAX_BYTES;
    }

    private void stored(EntryHead head, MessageSlot slot, Message message) {
        // A delayed topic message is stored a second time when it is due.
        boolean dueCopy = message.deliveryTimeMillis() != slot.deliveryTimeMillis()
                && slot.placements().stream().allMatch(placement -> placement.endpointId() == VpnState.SNAPSHOTS)
                && head.effects().stream()
                        .anyMatch(effect ->
                                effect instanceof Effect.Removed removed && DelayedSlots.removesDelayed(removed));
        if (!dueCopy) {
            byMsgId.put(slot.msgId(), add(slot.msgId(), message, !slot.direct()));
        }
    }

    private Seen add(long msgId, Message message, boolean published) {
        Seen seen = new Seen(msgId, message, published, new ArrayList<>(1));
        messages.add(seen);
        records++;
        bytes += message.sizeBytes() - (message.largeBody() == null ? 0 : message.bodyLength());
        return seen;
    }

    private void arrived(long rootMsgId, Position position, boolean deadLetter, EndpointDirectory directory) {
        Seen seen = byMsgId.get(rootMsgId);
        EndpointConfig endpoint = directory.byId(position.endpointId());
        if (seen != null && endpoint != null) {
            Progress progress = new Progress(endpoint, deadLetter);
            seen.arrivals().add(progress);
            records++;
            Progress replayedOver = queued.put(position, progress);
            if (replayedOver != null) {
                replayedOver.outcome = Outcome.REMOVED;
            }
        }
    }

    private void deadLettered(Alias alias) {
        Seen seen = byMsgId.get(alias.rootMsgId());
        DeadLetterEvent death = alias.firstDeath();
        if (seen == null || death == null) {
            return;
        }
        seen.arrivals().stream()
                .filter(progress -> progress.endpoint.id() == alias.sourceId() && progress.outcome == Outcome.QUEUED)
                .findFirst()
                .ifPresent(progress -> {
                    progress.outcome = Outcome.DEAD_LETTERED;
                    progress.reason = death.reason();
                    progress.failure = alias.failure();
                    if (!alias.hasEarlierSource()) {
                        progress.attempts = death.deliveries();
                    }
                });
    }

    private void apply(Effect effect, EndpointDirectory directory) {
        if (effect instanceof Effect.AttemptsCounted counted) {
            Progress progress = queued.get(new Position(counted.endpointId(), counted.msgId()));
            if (progress != null) {
                progress.attempts = counted.attempts();
            }
        } else if (effect instanceof Effect.Removed removed) {
            for (long msgId : removed.msgIds()) {
                removed(new Position(removed.endpointId(), msgId), removed.reason());
            }
        } else if (effect instanceof Effect.ReplayFed fed) {
            for (long msgId : fed.msgIds()) {
                arrived(msgId, new Position(fed.endpointId(), msgId), false, directory);
            }
        } else if (effect instanceof Effect.EndpointDeleted deleted) {
            queued.keySet().stream()
                    .filter(position -> position.endpointId() == deleted.endpointId())
                    .toList()
                    .forEach(position -> removed(position, Removal.PURGED));
        }
    }

    private void removed(Position position, Removal reason) {
        Progress progress = queued.remove(position);
        if (progress != null && progress.outcome == Outcome.QUEUED) {
            progress.outcome = reason == Removal.ACKNOWLEDGED ? Outcome.CONSUMED : Outcome.REMOVED;
            if (reason == Removal.ACKNOWLEDGED || reason == Removal.REDELIVERY_LIMIT || reason == Removal.REJECTED) {
                progress.attempts++;
            }
        }
    }
}
