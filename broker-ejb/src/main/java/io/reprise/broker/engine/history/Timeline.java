package io.reprise.broker.engine.history;

import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.history.EventList.Copy;
import io.reprise.broker.engine.history.EventList.Event;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.HistoryNote.Attempt;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.HistoryNote.Sent;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives the events of one message from the records of the message history, which it is given in order. Not thread-safe. */
final class Timeline {

    private final long rootMsgId;
    private final EventList events;

    /** Its original id, and those of its corrections. */
    private final Set<Long> rootMsgIds = new LinkedHashSet<>();

    /** Its original id, and those that moves and copies gave it [LOG.md L13]. */
    private final Set<Long> msgIds = new LinkedHashSet<>();

    // A replay or an endpoint's deletion removes messages without naming them, so the copies that remain are tracked.
    private final Set<Copy> waiting = new LinkedHashSet<>();
    private final Set<Copy> setAside = new LinkedHashSet<>();
    private final Set<Copy> kept = new LinkedHashSet<>();
    private final Set<Copy> merged = new LinkedHashSet<>();
    private final Set<Copy> replayed = new LinkedHashSet<>();

    private Headers headers = Headers.NONE;
    private String topic = "";
    private long timeMillis;

    Timeline(EndpointDirectory directory, long rootMsgId) {
        this.rootMsgId = rootMsgId;
        this.events = new EventList(directory);
        rootMsgIds.add(rootMsgId);
        msgIds.add(rootMsgId);
    }

    static Timeline ofDuplicate(EndpointDirectory directory, HistoryNote.Duplicate duplicate, long timeMillis) {
        Timeline timeline = new Timeline(directory, 0);
        timeline.headers = duplicate.headers();
        timeline.topic = duplicate.topic();
        timeline.events.add(new Event(timeMillis, Type.DUPLICATE, new Copy(0, 0), "", duplicate.client(), null));
        return timeline;
    }

    void limitEvents(int count) {
        events.limit(count);
    }

    long rootMsgId() {
        return rootMsgId;
    }

    /** Adds the hashes of the ids under which its later events can be recorded. */
    void addHashesTo(Set<Integer> hashes) {
        if (rootMsgId != 0) {
            msgIds.forEach(msgId -> hashes.add(IdHashes.ofMsgId(msgId)));
            events.endpointIds().forEach(endpointId -> hashes.add(IdHashes.ofEndpoint(endpointId)));
        }
    }

    MessageHistory history(long originBits) {
        return new MessageHistory(
                rootMsgId,
                new ReplicationGroupMsgId(originBits, rootMsgId),
                headers.messageId(),
                headers.correlationId(),
                topic,
                events.named(),
                events.omitted());
    }

    void apply(EntryHead record) {
        timeMillis = record.lastTimeMillis();
        List<HistoryNote> notes = HistoryRecords.notes(record);
        List<MessageSlot> aliases = new ArrayList<>();
        Map<Copy, Long> corrections = corrections(notes);
        for (MessageSlot slot : record.messages()) {
            if (rootMsgIds.contains(slot.rootMsgId())) {
                topic = slot.topic();
                if (slot.alias() == null) {
                    published(slot, notes);
                } else {
                    aliases.add(slot);
                }
            }
        }
        Map<Copy, Attempt> acknowledgements = applyNotes(notes);
        corrections.forEach((copy, newRootMsgId) -> corrected(copy, newRootMsgId, aliases));
        removals(record).forEach((copy, reason) -> {
            if (!corrections.containsKey(copy)) {
                removed(copy, reason, acknowledgements.get(copy), aliases);
            }
        });
        aliases.forEach(slot -> placed(slot, Type.COPIED));
        // A last-value queue may replace a message in the commit that moves it there.
        removals(record).forEach((copy, reason) -> {
            if (waiting.contains(copy)) {
                removed(copy, reason, null, aliases);
            }
        });
        record.effects().forEach(this::applyToBacklog);
    }

    /** Adopts the corrections of this message, and returns their roots by the dead letters that they replace. */
    private Map<Copy, Long> corrections(List<HistoryNote> notes) {
        Map<Copy, Long> corrections = new LinkedHashMap<>();
        for (HistoryNote note : notes) {
            if (note instanceof HistoryNote.Corrected corrected && rootMsgIds.contains(corrected.rootMsgId())) {
                corrections.put(new Copy(corrected.endpointId(), corrected.msgId()), corrected.newRootMsgId());
                rootMsgIds.add(corrected.newRootMsgId());
                msgIds.add(corrected.newRootMsgId());
            }
        }
        return corrections;
    }

    private void corrected(Copy deadLetter, long newRootMsgId, List<MessageSlot> aliases) {
        forget(deadLetter);
        add(Type.CORRECTED, deadLetter, "");
        aliases.stream()
                .filter(slot -> slot.rootMsgId() == newRootMsgId)
                .findFirst()
                .ifPresent(slot -> {
                    aliases.remove(slot);
                    placed(slot, Type.QUEUED);
                });
    }

    private void forget(Copy copy) {
        List.of(waiting, setAside, kept, merged, replayed).forEach(copies -> copies.remove(copy));
    }

    private void published(MessageSlot slot, List<HistoryNote> notes) {
        Sent sent = new Sent(rootMsgId, Client.UNKNOWN, Headers.NONE, List.of());
        for (HistoryNote note : notes) {
            sent = note instanceof Sent noted && noted.msgId() == rootMsgId ? noted : sent;
        }
        headers = sent.headers();
        Copy nowhere = new Copy(0, rootMsgId);
        String delay = slot.deliveryTimeMillis() > timeMillis
                ? "scheduled for " + Instant.ofEpochMilli(slot.deliveryTimeMillis())
                : "";
        events.add(new Event(timeMillis, Type.PUBLISHED, nowhere, delay, sent.client(), null));
        sent.skips().forEach(skip -> add(Type.SKIPPED, new Copy(skip.endpointId(), rootMsgId), skip.reason()));
        placed(slot, Type.QUEUED);
        if (waiting.isEmpty()) {
            String reason =
                    sent.skips().isEmpty() ? "no subscription matches its topic" : "every subscriber skipped it";
            add(
                    Type.UNROUTED,
                    nowhere,
                    slot.keys().cancels()
                            ? "it only cancels a scheduled message"
                            : reason + (slot.logged() ? "; it went to the replay log" : ""));
        }
    }

    private void placed(MessageSlot slot, Type type) {
        msgIds.add(slot.msgId());
        for (Placement placement : slot.placements()) {
            if (placement.endpointId() != VpnState.SNAPSHOTS) {
                Copy copy = new Copy(placement.endpointId(), slot.msgId());
                waiting.add(copy);
                add(type, copy, "");
            }
        }
    }

    /** Adds the attempts that failed, and returns those that acknowledged the message. */
    private Map<Copy, Attempt> applyNotes(List<HistoryNote> notes) {
        Map<Copy, Attempt> acknowledgements = new HashMap<>();
        for (HistoryNote note : notes) {
            if (note instanceof HistoryNote.DeletedName deleted) {
                events.name(deleted);
            } else if (note instanceof Attempt attempt && msgIds.contains(attempt.msgId())) {
                Copy copy = new Copy(attempt.endpointId(), attempt.msgId());
                Outcome outcome = attempt.outcome();
                if (outcome == Outcome.ACKNOWLEDGED) {
                    acknowledgements.put(copy, attempt);
                } else {
                    boolean counted = outcome != Outcome.BATCH_FAILED
                            && outcome != Outcome.OUTAGE
                            && outcome != Outcome.CONNECTION_LOST_UNCOUNTED;
                    Type type = counted ? Type.FAILED : Type.RETURNED;
                    events.add(new Event(timeMillis, type, copy, reason(outcome), attempt.client(), attempt));
                }
            }
        }
        return acknowledgements;
    }

    private static String reason(Outcome outcome) {
        return switch (outcome) {
            case ACKNOWLEDGED, FAILED -> "";
            case REJECTED -> "the consumer rejected it";
            case ROLLED_BACK -> "the prepared transaction was rolled back";
            case INTERRUPTED -> "the broker stopped during the attempt";
            case CONNECTION_LOST, CONNECTION_LOST_UNCOUNTED -> "the consumer's connection was lost";
            case OUTAGE -> "it failed during an outage";
            case BATCH_FAILED -> "its batch failed";
        };
    }

    /** Removing a replayed copy also removes the original that was set aside. That is one event. */
    private Map<Copy, Removal> removals(EntryHead record) {
        Map<Copy, Removal> removals = new LinkedHashMap<>();
        for (Effect effect : record.effects()) {
            if (effect instanceof Effect.Removed removed) {
                msgIds.stream()
                        .filter(msgId -> Arrays.binarySearch(removed.msgIds(), msgId) >= 0)
                        .forEach(msgId -> removals.put(new Copy(removed.endpointId(), msgId), removed.reason()));
            }
        }
        return removals;
    }

    /** If the removal is half of a move, this takes the other half from {@code aliases}. */
    private void removed(Copy copy, Removal removal, @Nullable Attempt attempt, List<MessageSlot> aliases) {
        forget(copy);
        MessageSlot moved = aliases.stream()
                .filter(slot -> isDeadLetter(slot)
                        ? isFrom(slot, copy) && !cause(removal).isEmpty()
                        : isMove(removal))
                .findFirst()
                .orElse(null);
        if (moved == null || removal == Removal.EXPIRED) {
            Type type = type(removal);
            Client client = attempt == null ? Client.UNKNOWN : attempt.client();
            events.add(
                    new Event(timeMillis, type, copy, type == Type.DISCARDED ? cause(removal) : "", client, attempt));
        }
        if (moved != null) {
            aliases.remove(moved);
            if (isDeadLetter(moved)) {
                add(Type.DEAD_LETTERED, copy, cause(removal));
            } else {
                add(removal == Removal.RETRIED ? Type.RETRIED : Type.MOVED, copy, "");
            }
            placed(moved, Type.QUEUED);
        }
    }

    private static boolean isDeadLetter(MessageSlot slot) {
        Alias alias = slot.alias();
        return alias != null && alias.dead();
    }

    private static boolean isFrom(MessageSlot slot, Copy source) {
        Alias alias = slot.alias();
        return alias != null && alias.sourceId() == source.endpointId();
    }

    private static boolean isMove(Removal removal) {
        return removal == Removal.RETRIED || removal == Removal.PURGED;
    }

    private static Type type(Removal removal) {
        return switch (removal) {
            case ACKNOWLEDGED -> Type.ACKNOWLEDGED;
            case EXPIRED -> Type.EXPIRED;
            case REPLACED -> Type.REPLACED;
            case PURGED -> Type.DELETED;
            case RETRIED -> Type.RETRIED;
            case REDELIVERY_LIMIT, OVERFLOW, REJECTED -> Type.DISCARDED;
        };
    }

    private static String cause(Removal removal) {
        return switch (removal) {
            case EXPIRED -> "its time to live ended";
            case PURGED -> "an administrator asked for it";
            case REDELIVERY_LIMIT -> "it reached the delivery limit";
            case OVERFLOW -> "it was the oldest message on a full endpoint";
            case REJECTED -> "its consumer rejected it";
            case ACKNOWLEDGED, REPLACED, RETRIED -> "";
        };
    }

    private void applyToBacklog(Effect effect) {
        if (effect instanceof Effect.ReplayFed fed) {
            rootMsgIds.stream()
                    .filter(root -> Arrays.binarySearch(fed.msgIds(), root) >= 0)
                    .map(root -> new Copy(fed.endpointId(), root))
                    .forEach(copy -> {
                        replayed.add(copy);
                        add(Type.REPLAYED, copy, "");
                    });
        } else if (effect instanceof Effect.ReplayStarted started) {
            for (Copy copy : take(started.endpointId(), List.of(waiting))) {
                replayStarted(started, copy);
            }
        } else if (effect instanceof Effect.ReplayJoined joined) {
            take(joined.endpointId(), List.of(kept)).forEach(copy -> restored(copy, "the replay keeps the backlog"));
        } else if (effect instanceof Effect.ReplayEnded ended) {
            replayEnded(ended);
        } else if (effect instanceof Effect.EndpointDeleted deleted) {
            take(deleted.endpointId(), List.of(waiting, setAside, kept, merged, replayed))
                    .forEach(copy -> add(Type.DISCARDED, copy, "the endpoint was deleted"));
        }
    }

    /** A merged message never leaves its place, so its history has no event. */
    private void replayStarted(Effect.ReplayStarted started, Copy copy) {
        if (started.scope().merges() && started.scope().keeps(copy.msgId())) {
            merged.add(copy);
        } else {
            (started.scope().keepsBacklog() ? kept : setAside).add(copy);
            add(Type.SET_ASIDE, copy, "a replay started");
        }
    }

    private void replayEnded(Effect.ReplayEnded ended) {
        for (Copy copy : take(ended.endpointId(), List.of(merged))) {
            replayed.remove(copy);
            waiting.add(copy);
        }
        String reason = ended.failure() == ReplayFailure.CANCELLED ? "the replay was cancelled" : "the replay failed";
        for (Copy copy : take(ended.endpointId(), List.of(setAside, kept))) {
            replayed.remove(copy);
            if (ended.failure() == ReplayFailure.NONE) {
                add(Type.DISCARDED, copy, "a replay replaced the backlog");
            } else {
                restored(copy, reason);
            }
        }
        take(ended.endpointId(), List.of(replayed)).forEach(copy -> add(Type.DISCARDED, copy, reason));
    }

    private void restored(Copy copy, String reason) {
        waiting.add(copy);
        add(Type.QUEUED, copy, reason);
    }

    /** Removes an endpoint's copies from some sets, and returns them. */
    private static Set<Copy> take(long endpointId, List<Set<Copy>> sets) {
        Set<Copy> taken = new LinkedHashSet<>();
        for (Set<Copy> copies : sets) {
            copies.stream().filter(copy -> copy.endpointId() == endpointId).forEach(taken::add);
            copies.removeAll(taken);
        }
        return taken;
    }

    private void add(Type type, Copy copy, String reason) {
        events.add(new Event(timeMillis, type, copy, reason, Client.UNKNOWN, null));
    }
}
