package io.reprise.broker.engine.repair;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BytesCorrected;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.log.Effect.EpochOpened;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.BacklogAudit;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.engine.state.index.LoggedIndex.LoggedEntry;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.ConfigurationWrites;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Replaces the damaged metadata (heads) of the log entries (one row per commit) that recovery needs, and appends one entry that
 * makes the remaining state consistent [LOG.md L11]. The constructor plans the repair without writing. Used once, by one thread.
 */
final class LogRepair {
    private final VpnStore store;
    private final EndpointDirectory directory;
    private final List<LogDamage.Entry> damaged = new ArrayList<>();
    private final List<Effect> corrections = new ArrayList<>();
    private final Map<String, Integer> removed = new TreeMap<>();
    private final List<String> failedReplays = new ArrayList<>();
    private final VpnState state;

    LogRepair(VpnStore store, EndpointDirectory directory) {
        this.store = store;
        this.directory = directory;
        this.state = Recovery.recoverWith(store, entry -> {
            damaged.add(new LogDamage.Entry(entry.commitNo(), entry.firstMsgId(), entry.lastMsgId(), entry.lastTime()));
            return substitute(entry);
        });
        if (!damaged.isEmpty()) {
            state.endpoints().forEach(this::reconcile);
            recount(state.snapshots(), "snapshots");
            recountReplayLog();
        }
    }

    /**
     * Returns the replacement for a damaged head. The lost entry may have been a takeover, or may have created any
     * endpoint; repeating either is harmless. Its message ids stay used.
     */
    private EntryHead substitute(LogEntry entry) {
        List<Effect> effects = new ArrayList<>(List.of(new EpochOpened(entry.epoch())));
        directory.all().forEach(endpoint -> effects.add(new EndpointCreated(endpoint.id())));
        return new EntryHead(entry.lastMsgId(), entry.lastTime(), 0, 0, List.of(), effects);
    }

    private void reconcile(EndpointState endpoint) {
        EndpointConfig config = directory.byId(endpoint.id());
        if (config == null) {
            correct(new EndpointDeleted(endpoint.id()));
            return;
        }
        if (endpoint.replay().state().isRunning()) { // A step of this replay may have been in a damaged entry.
            failedReplays.add(config.label());
            correct(new ReplayEnded(
                    endpoint.id(), endpoint.replay().generation(), ReplayFailure.FAILED, state.lastTimeMillis()));
        }
        if (config.settings().isLastValueQueue()) {
            List<Long> outdated = new ArrayList<>();
            endpoint.forEach((lane, msgId) -> outdated.add(msgId));
            outdated.removeIf(msgId -> msgId == endpoint.lastMsgId());
            remove(endpoint, outdated);
        }
        recount(endpoint, config.label());
    }

    private void recount(EndpointState endpoint, String label) {
        int generation = endpoint.generationOf(Long.MAX_VALUE);
        BacklogAudit.Result audit = new BacklogAudit(endpoint, generation).run(store, state.entries());
        if (!audit.unreadable().isEmpty()) {
            removed.put(label, audit.unreadable().size());
            remove(endpoint, audit.unreadable());
        }
        if (audit.unexplainedBytes() != 0) {
            correct(new BytesCorrected(endpoint.id(), generation, -audit.unexplainedBytes()));
        }
    }

    private void remove(EndpointState endpoint, List<Long> msgIds) {
        msgIds.stream().collect(Collectors.groupingBy(endpoint::generationOf)).forEach((generation, ids) -> {
            long[] ascending = ids.stream().mapToLong(Long::longValue).sorted().toArray();
            correct(new Removed(endpoint.id(), generation, Removal.PURGED, ascending, 0));
        });
    }

    /** The running totals of later entries include the lost messages, which therefore count as trimmed. */
    private void recountReplayLog() {
        LoggedIndex index = state.entries().logged();
        long messages = index.messages();
        long bytes = index.sizeBytes();
        long trimmed = index.trimmedThroughMsgId();
        // The index derives the remainder of a partly trimmed entry from the totals, so that entry is counted from its
        // head.
        for (LoggedEntry cut : index.entries(trimmed, trimmed, 1)) {
            messages -= cut.messages();
            bytes -= index.entirelyBelow(cut.lastMsgId() + 1).sizeBytes();
            for (MessageSlot slot : slots(cut.commitNo())) {
                if (slot.logged() && slot.msgId() > trimmed) {
                    messages++;
                    bytes += slot.sizeBytes();
                }
            }
        }
        correct(new Trimmed(
                trimmed, state.log().loggedCount() - messages, state.log().loggedBytes() - bytes));
    }

    private List<MessageSlot> slots(long commitNo) {
        return store.readHeads(commitNo, commitNo).stream()
                .map(LogEntry::head)
                .filter(EntryCodec::isIntact)
                .flatMap(head -> EntryCodec.decode(head).messages().stream())
                .toList();
    }

    private void correct(Effect effect) {
        corrections.add(effect);
        state.apply(store.openingCommitNo() + 1, new EntryHead(0, 0, 0, 0, List.of(), List.of(effect)), 0);
    }

    LogDamage damage() {
        return new LogDamage(damaged, removed, failedReplays);
    }

    /** The corrections are written first: after a crash in between, the log is still damaged and is repaired again. */
    void apply() {
        appendAfterOpening(store, corrections, writes -> {});
        for (LogDamage.Entry lost : damaged) {
            // The body stays, because an XA branch in the checkpoint may have its messages there.
            LogEntry row = store.readEntry(lost.commitNo()).orElseThrow();
            store.rewriteEntry(new LogEntry(
                    row.vpn(),
                    row.commitNo(),
                    row.epoch(),
                    row.nonce(),
                    row.firstMsgId(),
                    row.lastMsgId(),
                    row.firstTime(),
                    row.lastTime(),
                    row.bodyBytes(),
                    EntryCodec.encode(substitute(row)),
                    row.body()));
        }
    }

    /** Writes one entry after the takeover's. No commit thread runs for a damaged VPN. */
    static void appendAfterOpening(VpnStore store, List<Effect> effects, Consumer<ConfigurationWrites> change) {
        long opening = store.openingCommitNo();
        long time = store.readHeads(opening, opening).get(0).lastTime();
        byte[] head = EntryCodec.encode(new EntryHead(0, 0, 0, 0, List.of(), effects));
        long nonce = ThreadLocalRandom.current().nextLong();
        AppendResult result = store.appendWithConfiguration(
                new LogEntry(store.vpn(), opening + 1, store.epoch(), nonce, 0, 0, time, time, 0, head, new byte[0]),
                change);
        if (result.kind() != AppendResult.Kind.COMMITTED) {
            throw new BrokerException(
                    result.kind() == AppendResult.Kind.ABANDONED ? ErrorCode.OUTCOME_UNKNOWN : ErrorCode.NOT_STORED,
                    "Cannot write to the log of VPN '" + store.vpn() + "': " + result.reason());
        }
    }
}
