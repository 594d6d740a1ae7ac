package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayPreview;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks a replay against its dry run, and against the selection at its start. Messages are identified by their ids in the log. */
final class AuditedReplay {
    /** Whether an administrator has cancelled it, or started another. */
    boolean cancelled;

    private final AuditedEndpoint endpoint;
    private final ReplayPreview dryRun;
    private final boolean keepsBacklog;
    private final boolean merges;
    private final Map<Long, AuditedSend> selected;
    private final Set<AuditedMessage> setAside = new HashSet<>();
    private final Set<Long> added = new HashSet<>();
    private boolean joined;

    long cursorMsgId;

    /** @param selected the logged messages that the endpoint and the request select now */
    AuditedReplay(
            AuditedEndpoint endpoint, ReplayPreview dryRun, ReplayBacklog backlog, Map<Long, AuditedSend> selected) {
        this.endpoint = endpoint;
        this.dryRun = dryRun;
        this.keepsBacklog = backlog.heldBack();
        this.merges = backlog.equals(ReplayBacklog.IN_ORDER);
        this.selected = selected;
    }

    void started() {
        setAside.addAll(endpoint.messages);
        Violation.check(
                dryRun.matchingMsgs() >= owed().size()
                        && dryRun.matchingMsgs() <= selected.size()
                        && (keepsBacklog || merges ? dryRun.keptMsgs() : dryRun.removedMsgs()) >= setAside.size(),
                "dry run",
                "%s for the ids %s and the backlog %s",
                dryRun,
                owed(),
                setAside);
    }

    /** Returns whether a waiting message is delivered among the copies. It uses no quota. */
    boolean hasMerged(AuditedMessage message) {
        long msgId = message.slot.msgId();
        return merges && setAside.contains(message) && !added.contains(msgId) && (joined || msgId <= cursorMsgId);
    }

    boolean hides(AuditedMessage message) {
        return !message.isCopy() && (!joined || (!keepsBacklog && setAside.contains(message)));
    }

    void added(AuditedMessage copy) {
        long msgId = copy.slot.msgId();
        Violation.check(
                selected.containsKey(msgId) && added.add(msgId), "replay added a message", "%s on %s", copy, endpoint);
        Violation.check(!copy.sent.withdrawn, "withdrawn message replayed", "%s on %s", copy, endpoint);
    }

    boolean isJoined() {
        return joined;
    }

    /** The whole range has been added. */
    void joined() {
        joined = true;
        EndpointSettings settings = endpoint.config.settings();
        Violation.check(
                !endpoint.overflows() || endpoint.messages.stream().noneMatch(AuditedMessage::isCopy),
                "replay did not wait for room",
                "%s holds %d B of %d B",
                endpoint,
                endpoint.usedBytes(),
                settings.maxSpoolBytes());
        List<Long> skipped =
                owed().stream().filter(msgId -> !isSuperseded(msgId)).toList();
        Violation.check(skipped.isEmpty(), "replay skipped a message", "%s did not get the ids %s", endpoint, skipped);
    }

    /** Returns the messages that leave with the end of the replay. */
    List<AuditedMessage> ended(ReplayFailure failure) {
        List<AuditedMessage> copies =
                endpoint.messages.stream().filter(AuditedMessage::isCopy).toList();
        if (failure != ReplayFailure.NONE) {
            RemovalRules.require(
                    failure != ReplayFailure.FAILED && (cancelled || failure != ReplayFailure.CANCELLED),
                    RemovalCause.REPLAY_FAILED,
                    endpoint,
                    failure);
            return copies;
        }
        Violation.check(joined && copies.isEmpty(), "replay completed early", "%s remain", copies);
        List<AuditedMessage> replaced = endpoint.messages.stream()
                .filter(message -> !merges && hides(message))
                .toList();
        List<AuditedMessage> discarded = replaced.stream()
                .filter(message -> !message.sent.withdrawn && !message.sent.erased)
                .filter(message -> !added.contains(message.slot.rootMsgId()) && !isSuperseded(message.slot.rootMsgId()))
                .toList();
        RemovalRules.require(
                discarded.size() <= dryRun.discardedMsgs(),
                RemovalCause.REPLAY_COMPLETED,
                endpoint,
                discarded + " after " + dryRun);
        return replaced;
    }

    private List<Long> owed() {
        return selected.keySet().stream()
                .filter(msgId ->
                        !added.contains(msgId) && !selected.get(msgId).withdrawn && !selected.get(msgId).erased)
                .filter(msgId -> setAside.stream()
                        .noneMatch(kept -> kept.slot.rootMsgId() == msgId
                                && (keepsBacklog || (merges && kept.slot.msgId() != msgId))))
                .toList();
    }

    /** An endpoint that keeps only the newest message need not get the older ones. */
    private boolean isSuperseded(long msgId) {
        return endpoint.config.settings().isLastValueQueue()
                && selected.containsKey(msgId)
                && endpoint.hasHeldNewerThan(msgId);
    }
}
