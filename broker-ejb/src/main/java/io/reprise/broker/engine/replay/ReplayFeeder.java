package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.LoggedIndex.LoggedEntry;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Reads the log for one endpoint's replay, and submits as many copies of logged messages as the endpoint has room for
 * [LOG.md L23]. It has no durable state, because the replay's progress is in the log. Runs on one thread at a time.
 */
final class ReplayFeeder {

    /** How long a replay may be blocked before it raises an alarm. */
    private static final Duration BLOCKED_ALARM_DELAY = Duration.ofSeconds(10);

    /** How long a replay may wait for consumers, which may only be slow, before it raises an alarm. */
    private static final Duration SLOW_ALARM_DELAY = Duration.ofSeconds(60);

    /** The cursor is stored after this many pages even without a match, so a restart need not rescan. */
    private static final int PAGES_PER_SCAN = 64;

    private final VpnCore core;
    private final LogReader log;
    private final InstantSource clock;
    private final long endpointId;
    private final ExpiredCopies expiredCopies = new ExpiredCopies();

    private FeederState last = FeederState.NONE;
    private ReplayRateLimiter rateLimiter = new ReplayRateLimiter(EndpointReplay.NONE);
    private long progressMillis;

    private @Nullable Selected selected;

    /** The size of the next message if the quota had no room for it, and otherwise 0. */
    private int refusedBytes;

    /**
     * The time that a pending timer is set for, or 0. The timer resets it, because it may fire before the clock shows
     * that time.
     */
    private volatile long timerMillis;

    ReplayFeeder(VpnCore core, LogReader log, InstantSource clock, long endpointId) {
        this.core = core;
        this.log = log;
        this.clock = clock;
        this.endpointId = endpointId;
    }

    /** The state of the replay and its endpoint, read between two commits. */
    private record FeederState(
            EndpointReplay replay, long copies, long sizeBytes, long trimmedThroughMsgId, boolean joinOverflows) {
        static final FeederState NONE = new FeederState(EndpointReplay.NONE, 0, 0, 0, false);
    }

    /**
     * What is read once for each replay.
     *
     * @param waitingRoots the originals of the set-aside messages that have a new id
     */
    private record Selected(int generation, ReplaySelection selection, Roaring64Bitmap waitingRoots) {}

    private record ScanResult(List<MessageSlot> messages, long throughMsgId, List<LoggedEntry> lost) {}

    /** Advances the replay as far as it can now. Calls {@code wake} when the rate allows the next copy. */
    void run(Runnable wake) {
        try {
            while (step(wake)) {
                core.replays().advanced(endpointId);
            }
        } catch (RuntimeException e) {
            reportStall("reading or writing the log fails: " + e.getMessage(), BLOCKED_ALARM_DELAY);
            throw e;
        }
    }

    private boolean step(Runnable wake) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        // Read this first, or an acknowledgement between the reads would make the consumer seem unable to take any
        // copy.
        boolean starved = dispatch != null && dispatch.hasStarvedConsumer();
        FeederState feederState = readState();
        EndpointReplay replay = feederState.replay();
        if (replay.state() == ReplayState.PENDING_COMPLETE && feederState.copies() == 0) {
            new ReplayDecider(core)
                    .end(endpointId, replay.generation(), ReplayFailure.NONE)
                    .await();
        }
        if (dispatch == null || !replay.state().holdsBack()) {
            core.replays().advanced(endpointId);
            return false;
        }
        DispatchMetrics metrics = dispatch.metrics();
        EndpointSettings settings = dispatch.config().settings();
        boolean wanted = (core.replays().takeDemand(endpointId) && settings.egressEnabled()) || starved;
        long expired = expiredCopies.count(replay, feederState.copies(), settings, metrics, wanted);
        ReplayWindow window = new ReplayWindow(settings, metrics, feederState.copies(), expired, starved);
        if (ReplayJoin.isPending(replay)) {
            return join(feederState, window);
        }
        int room = window.room(rateLimiter.maxReady());
        if (room == 0 || waitsForQuota(window.settings(), feederState)) {
            reportStall(window, room > 0 ? "the next message of " + refusedBytes + " B does not fit" : null);
            return false;
        }
        int allowedByRate = rateLimiter.available(clock.millis());
        if (allowedByRate <= 0) {
            core.replays().advanced(endpointId);
            setTimer(wake);
            return false;
        }
        if (selected == null || selected.generation() != replay.generation()) {
            selected = select(replay, dispatch.config());
        }
        if (selected == null) {
            new ReplayDecider(core)
                    .end(endpointId, replay.generation(), ReplayFailure.MESSAGE_UNAVAILABLE)
                    .await();
            return false;
        }
        return feed(
                replay,
                scan(replay, selected, Math.min(room, allowedByRate), freeBytes(window.settings(), feederState)));
    }

    private boolean join(FeederState feederState, ReplayWindow window) {
        if (feederState.copies() > 0 && feederState.joinOverflows()) {
            reportStall(window, "the messages behind the replay do not fit");
            return false;
        }
        EndpointReplay replay = feederState.replay();
        return feed(replay, new ScanResult(List.of(), replay.throughMsgId(), List.of()));
    }

    private FeederState readState() {
        FeederState current = core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpointId))
                .map((EndpointState endpointState) -> new FeederState(
                        endpointState.replay(),
                        endpointState.replayedMessages(),
                        endpointState.sizeBytes(),
                        state.log().trimmedThroughMsgId(),
                        joinOverflows(endpointState)))
                .orElse(FeederState.NONE));
        if (current.replay().generation() != last.replay().generation()) {
            rateLimiter = new ReplayRateLimiter(current.replay());
            refusedBytes = 0;
        }
        if (current.replay() != last.replay() || current.copies() != last.copies()) {
            progressMillis = clock.millis();
        }
        last = current;
        return current;
    }

    private boolean joinOverflows(EndpointState state) {
        EndpointConfig endpoint = core.directory().byId(endpointId);
        return endpoint != null && ReplayJoin.overflows(endpoint.settings(), state, 0);
    }

    private static long freeBytes(EndpointSettings settings, FeederState feederState) {
        return settings.isLastValueQueue() ? Long.MAX_VALUE : settings.maxSpoolBytes() - feederState.sizeBytes();
    }

    /** A message that can never fit, or was trimmed, does not wait: it fails the replay. */
    private boolean waitsForQuota(EndpointSettings settings, FeederState feederState) {
        return refusedBytes > 0
                && feederState.trimmedThroughMsgId() <= feederState.replay().cursorMsgId()
                && refusedBytes > freeBytes(settings, feederState)
                && refusedBytes <= Math.min(settings.maxSpoolBytes(), settings.maxMsgSizeBytes());
    }

    /** @param overQuota what exceeds the quota; null if the replay waits for another reason */
    private void reportStall(ReplayWindow window, @Nullable String overQuota) {
        if (window.stats().activeFlows() == 0) {
            reportStall("the endpoint has no active consumer; " + window.describe(), BLOCKED_ALARM_DELAY);
        } else if (overQuota != null) {
            reportStall(
                    overQuota + " the quota maxMsgSpoolUsage="
                            + window.settings().maxSpoolBytes() + " B; " + window.describe(),
                    window.starved() ? BLOCKED_ALARM_DELAY : SLOW_ALARM_DELAY);
        } else {
            reportStall("the consumers do not receive or acknowledge messages; " + window.describe(), SLOW_ALARM_DELAY);
        }
    }

    private void reportStall(String reason, Duration grace) {
        core.replays().stalled(endpointId, reason, progressMillis + grace.toMillis());
    }

    private void setTimer(Runnable wake) {
        if (timerMillis != rateLimiter.dueMillis()) {
            timerMillis = rateLimiter.dueMillis();
            core.timer().schedule(Math.max(1, timerMillis - clock.millis()), () -> {
                timerMillis = 0;
                wake.run();
            });
        }
    }

    /** Submits copies. Returns false if the outcome is unknown. */
    private boolean feed(EndpointReplay replay, ScanResult scanned) {
        CommitOutcome outcome = new ReplayDecider(core)
                .feed(new ReplayBatch(
                        endpointId,
                        replay.generation(),
                        replay.cursorMsgId(),
                        scanned.throughMsgId(),
                        scanned.messages(),
                        scanned.lost()))
                .await();
        if (outcome instanceof CommitOutcome.Stored stored) {
            int placed = stored.messages();
            rateLimiter.added(placed);
            refusedBytes = placed < scanned.messages().size()
                    ? scanned.messages().get(placed).sizeBytes()
                    : 0;
        }
        return !(outcome instanceof CommitOutcome.Unknown);
    }

    /** Finds up to {@code maxMessages} messages, and stops at the first one that exceeds {@code freeBytes}. */
    private ScanResult scan(EndpointReplay replay, Selected current, int maxMessages, long freeBytes) {
        ReplaySelection selection = current.selection();
        List<MessageSlot> messages = new ArrayList<>();
        List<LoggedEntry> lost = new ArrayList<>();
        long scannedThroughMsgId = replay.cursorMsgId();
        long bytes = 0;
        for (int pages = 0; pages < PAGES_PER_SCAN && scannedThroughMsgId < replay.throughMsgId(); pages++) {
            LogReader.Page page = log.after(scannedThroughMsgId, replay.throughMsgId());
            lost.addAll(page.lost());
            scannedThroughMsgId = page.scannedThroughMsgId();
            // A set-aside backlog never grows, so a copy cannot share its id with a kept message.
            Set<Long> waiting = selection.needsBacklog() ? selection.inBacklog(page.slots()) : Set.of();
            for (MessageSlot slot : page.slots()) {
                if (selection.selects(slot, waiting, current.waitingRoots().contains(slot.msgId()))) {
                    messages.add(selection.withPartitionKey(slot));
                    bytes += slot.sizeBytes();
                    if (messages.size() == maxMessages || bytes > freeBytes) {
                        return new ScanResult(messages, slot.msgId(), lost);
                    }
                }
            }
        }
        return new ScanResult(messages, scannedThroughMsgId, lost);
    }

    /** Returns null if the acknowledgements that select the messages are no longer recorded. */
    private @Nullable Selected select(EndpointReplay replay, EndpointConfig endpoint) {
        CommitRange commits = replay.scope().consumed();
        AckReader.Found found = commits == null
                ? null
                : new AckReader(core).in(endpointId, commits, replay.scope().rollForward());
        if (found != null && found.completeFromMillis() != 0) {
            return null;
        }
        Roaring64Bitmap consumed = found == null ? null : found.msgIds();
        ReplaySelection selection = new ReplaySelection(
                core, endpoint, replay.filters().stream().map(TopicFilter::of).toList(), replay.scope(), consumed);
        Roaring64Bitmap roots = selection.needsBacklog()
                ? core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpointId))
                        .map(EndpointState::setAsideRoots)
                        .orElseGet(Roaring64Bitmap::new))
                : new Roaring64Bitmap();
        return new Selected(replay.generation(), selection, roots);
    }
}
