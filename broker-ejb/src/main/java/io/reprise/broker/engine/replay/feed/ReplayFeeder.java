package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.BacklogScan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.index.LoggedIndex.LoggedEntry;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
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
    private static final int PAGES_PER_SCAN = 8;

    /** A scan first reads as many messages as it wants, but at least this many. Its pages then grow fourfold, because few may match. */
    private static final long MIN_PAGE_MESSAGES = 32;

    /** A send waits while the committer applies a batch, and later its acknowledgements, so batches are smaller beside senders. */
    private static final int MAX_MESSAGES_BESIDE_SENDERS = 1_000;

    private final VpnCore core;
    private final LogReader log;
    private final InstantSource clock;
    private final long endpointId;
    private final Runnable onEnd;
    private final ExpiredCopies expiredCopies = new ExpiredCopies();

    private FeederState last = FeederState.NONE;
    private ReplayRateLimiter rateLimiter = new ReplayRateLimiter(EndpointReplay.NONE);
    private long progressMillis;
    private long lastMsgIdAtStart;

    private @Nullable Selected selected;
    private @Nullable RedoSource redoSource;

    /** The size of the next message if the quota had no room for it, and otherwise 0. */
    private int refusedBytes;

    /**
     * The time that a pending timer is set for, or 0. The timer resets it, because it may fire before the clock shows
     * that time.
     */
    private volatile long timerMillis;

    ReplayFeeder(VpnCore core, LogReader log, InstantSource clock, long endpointId, Runnable onEnd) {
        this.onEnd = onEnd;
        this.core = core;
        this.log = log;
        this.clock = clock;
        this.endpointId = endpointId;
    }

    /** The state of the replay and its endpoint, read between two commits. */
    private record FeederState(
            EndpointReplay replay,
            long copies,
            long merged,
            long sizeBytes,
            long trimmedThroughMsgId,
            boolean joinWaits,
            boolean discards) {
        static final FeederState NONE = new FeederState(EndpointReplay.NONE, 0, 0, 0, 0, false, false);
    }

    /**
     * What is read once for each replay.
     *
     * @param waitingRoots the originals of the set-aside messages that have a new id
     * @param mergedRoots those of them that the replay merges, in place of their originals
     */
    private record Selected(
            int generation, ReplaySelection selection, Roaring64Bitmap waitingRoots, Roaring64Bitmap mergedRoots) {

        Stream<MessageSlot> among(List<MessageSlot> slots) {
            // A set-aside backlog never grows, so a copy cannot share its id with a kept message.
            Set<Long> waiting = selection.needsBacklog() ? selection.inBacklog(slots) : Set.of();
            return slots.stream()
                    .filter(slot -> !mergedRoots.contains(slot.msgId()))
                    .filter(slot -> selection.selects(slot, waiting, waitingRoots.contains(slot.msgId())))
                    .map(selection::withPartitionKey);
        }
    }

    private record ScanResult(List<MessageSlot> messages, long throughMsgId, List<LoggedEntry> lost) {}

    /** Advances the replay as far as it can now. Calls {@code wake} when the rate allows the next copy. */
    void run(Runnable wake) {
        try {
            while (step(wake)) {
                core.replays().advanced(endpointId);
            }
        } catch (RuntimeException e) {
            redoSource = null;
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
            if (feederState.discards()) {
                new ReplayDiscard(core, endpointId, replay.generation()).removeBatch();
                return true;
            }
            new ReplayDecider(core)
                    .end(endpointId, replay.generation(), ReplayFailure.NONE)
                    .await();
        }
        if (dispatch == null || !replay.state().holdsBack()) {
            redoSource = null;
            if (!replay.state().isRunning()) {
                onEnd.run();
            }
            core.replays().advanced(endpointId);
            return false;
        }
        if (replay.isOvertakenBy(feederState.trimmedThroughMsgId())) {
            return failAsUnavailable(replay);
        }
        if (replay.scope().redo() != null && redoSource == null) {
            return openRedo(replay, dispatch);
        }
        DispatchMetrics metrics = dispatch.metrics();
        EndpointSettings settings = dispatch.config().settings();
        boolean wanted = (core.replays().takeDemand(endpointId) && settings.egressEnabled()) || starved;
        long expired = expiredCopies.count(replay, feederState.copies(), settings, metrics, wanted);
        ReplayWindow window = new ReplayWindow(settings, metrics, feederState.copies(), expired, starved);
        if (ReplayJoin.isPending(replay)) {
            return join(feederState, window);
        }
        int room = dispatch.redo().isStocked() ? 0 : Math.min(maxBatchMessages(), window.room(rateLimiter.maxReady()));
        // A redone message has fitted before, so a lower quota only slows the replay down.
        boolean needsOne = redoSource != null
                && (feederState.copies() == 0 || (starved && replay.scope().isSerial()));
        if (room == 0 || (!needsOne && waitsForQuota(settings, feederState))) {
            reportStall(window, room > 0 ? "the next message of " + refusedBytes + " B does not fit" : null);
            return false;
        }
        int allowedByRate = rateLimiter.available(clock.millis());
        if (allowedByRate <= 0) {
            core.replays().advanced(endpointId);
            setTimer(wake);
            return false;
        }
        if (redoSource != null) {
            return feed(
                    replay,
                    redoSource,
                    redoSource.next(
                            endpointId,
                            replay,
                            Math.min(room, allowedByRate),
                            freeBytes(settings, feederState),
                            needsOne));
        }
        if (selected == null || selected.generation() != replay.generation()) {
            selected = select(replay, dispatch.config());
        }
        if (selected == null) {
            return failAsUnavailable(replay);
        }
        return feed(
                replay,
                scan(replay, selected, Math.min(room, allowedByRate), freeBytes(window.settings(), feederState)));
    }

    private int maxBatchMessages() {
        return core.summary().lastMsgId() == lastMsgIdAtStart ? ReplayBatch.MAX_MESSAGES : MAX_MESSAGES_BESIDE_SENDERS;
    }

    private boolean failAsUnavailable(EndpointReplay replay) {
        new ReplayDecider(core)
                .end(endpointId, replay.generation(), ReplayFailure.MESSAGE_UNAVAILABLE)
                .await();
        return false;
    }

    private boolean openRedo(EndpointReplay replay, EndpointDispatch dispatch) {
        OrderedAcks acks = new AckReader(core)
                .inOrder(
                        endpointId,
                        Objects.requireNonNull(replay.scope().consumed()),
                        replay.scope().rollForward());
        if (acks == null) {
            return failAsUnavailable(replay);
        }
        Selected current = select(replay, dispatch.config(), msgId -> true);
        redoSource = new RedoSource(
                log,
                EndpointRedo.of(dispatch),
                replay,
                acks,
                slots -> current.among(slots).toList());
        return true;
    }

    private boolean join(FeederState feederState, ReplayWindow window) {
        if (feederState.copies() > 0 && feederState.joinWaits()) {
            reportStall(window, redoSource != null ? null : "the messages behind the replay do not fit");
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
                        endpointState.mergedMessages(),
                        endpointState.sizeBytes(),
                        state.log().trimmedThroughMsgId(),
                        joinWaits(endpointState),
                        ReplayDiscard.isPending(endpointState)))
                .orElse(FeederState.NONE));
        if (current.replay().generation() != last.replay().generation()) {
            rateLimiter = new ReplayRateLimiter(current.replay());
            lastMsgIdAtStart = core.summary().lastMsgId();
            refusedBytes = 0;
            redoSource = null;
        }
        if (current.replay() != last.replay()
                || current.copies() != last.copies()
                || current.merged() != last.merged()) {
            progressMillis = clock.millis();
        }
        last = current;
        return current;
    }

    private boolean joinWaits(EndpointState state) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        return dispatch != null
                && (ReplayJoin.overflows(dispatch.config().settings(), state, 0)
                        || ReplayJoin.disturbsRedo(dispatch, state));
    }

    private long freeBytes(EndpointSettings settings, FeederState feederState) {
        return settings.isLastValueQueue()
                ? Long.MAX_VALUE
                : Math.min(settings.maxSpoolBytes() - feederState.sizeBytes(), shareBytes(feederState));
    }

    /** Returns what the VPN's reserve leaves to the replay. An empty endpoint always gets the next message. */
    private long shareBytes(FeederState feederState) {
        return Math.max(
                core.room().maxReplayBytes(feederState.sizeBytes(), 0),
                feederState.sizeBytes() == 0 ? refusedBytes : 0);
    }

    /** A message that can never fit, or was trimmed, does not wait: it fails the replay. */
    private boolean waitsForQuota(EndpointSettings settings, FeederState feederState) {
        return refusedBytes > 0
                && feederState.trimmedThroughMsgId() <= feederState.replay().cursorMsgId()
                && refusedBytes > freeBytes(settings, feederState)
                && (redoSource != null
                        || refusedBytes <= Math.min(settings.maxSpoolBytes(), settings.maxMsgSizeBytes()));
    }

    /** @param overQuota what exceeds the quota; null if the replay waits for another reason */
    private void reportStall(ReplayWindow window, @Nullable String overQuota) {
        Optional<Consumption> head = Optional.ofNullable(core.dispatch().endpoint(endpointId))
                .flatMap(dispatch -> EndpointRedo.of(dispatch).gate())
                .flatMap(RecoveryGate::head);
        if (head.isPresent() && head.get().endpointId() != endpointId) {
            progressMillis = clock.millis();
            core.replays().advanced(endpointId);
        } else if (head.isPresent() && window.stats().activeFlows() > 0) {
            reportStall(
                    "its recovery waits at message " + head.get().msgId() + "; see 'reprise recovery list'",
                    SLOW_ALARM_DELAY);
        } else if (window.stats().activeFlows() == 0) {
            reportStall("the endpoint has no active consumer; " + window.describe(), BLOCKED_ALARM_DELAY);
        } else if (overQuota != null) {
            String limit = refusedBytes > shareBytes(last)
                    ? " its share of the VPN's reserve" + core.room().remedies().forQuota()
                    : " the quota maxMsgSpoolUsage=" + window.settings().maxSpoolBytes() + " B";
            reportStall(
                    overQuota + limit + "; " + window.describe(),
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
                        scanned.lost(),
                        null))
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

    private boolean feed(EndpointReplay replay, RedoSource source, ReplayBatch batch) {
        if (!(new ReplayDecider(core).feed(batch).await() instanceof CommitOutcome.Stored)) {
            redoSource = null;
            return false;
        }
        source.stored(batch.throughMsgId() >= replay.throughMsgId());
        rateLimiter.added(batch.messages().size());
        refusedBytes = source.nextBytes();
        return true;
    }

    /** Finds up to {@code maxMessages} messages, and stops at the first one that exceeds {@code freeBytes}. */
    private ScanResult scan(EndpointReplay replay, Selected current, int maxMessages, long freeBytes) {
        List<MessageSlot> messages = new ArrayList<>();
        List<LoggedEntry> lost = new ArrayList<>();
        long scannedThroughMsgId = replay.cursorMsgId();
        long bytes = 0;
        for (int pages = 0; pages < PAGES_PER_SCAN && scannedThroughMsgId < replay.throughMsgId(); pages++) {
            long pageMessages = Math.max(MIN_PAGE_MESSAGES, maxMessages - messages.size()) << (2 * pages);
            LogReader.Page page = log.after(scannedThroughMsgId, replay.throughMsgId(), pageMessages);
            lost.addAll(page.lost());
            scannedThroughMsgId = page.scannedThroughMsgId();
            for (Iterator<MessageSlot> slots = current.among(page.slots()).iterator(); slots.hasNext(); ) {
                MessageSlot slot = slots.next();
                messages.add(slot);
                bytes += slot.sizeBytes();
                if (messages.size() == maxMessages || bytes > freeBytes) {
                    return new ScanResult(messages, slot.msgId(), lost);
                }
            }
            // Consumers that have nothing get the first matches at once. Beyond half of the window, no later step would
            // fill it.
            if (last.copies() == 0 && !messages.isEmpty() && messages.size() <= maxMessages / 2) {
                break;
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
        return select(replay, endpoint, found == null ? null : found.msgIds()::contains);
    }

    private Selected select(EndpointReplay replay, EndpointConfig endpoint, @Nullable LongPredicate consumed) {
        ReplaySelection selection = new ReplaySelection(
                core, endpoint, replay.filters().stream().map(TopicFilter::of).toList(), replay.scope(), consumed);
        // A recovery has deleted the retried messages that it redoes.
        Redo redo = replay.scope().redo();
        Roaring64Bitmap roots = selection.needsBacklog() && (redo == null || !redo.isRecovery())
                ? new BacklogScan(core, endpointId).setAsideRoots(msgId -> true)
                : new Roaring64Bitmap();
        Roaring64Bitmap merged = replay.scope().merges()
                ? new BacklogScan(core, endpointId).setAsideRoots(replay.scope()::keeps)
                : new Roaring64Bitmap();
        return new Selected(replay.generation(), selection, roots, merged);
    }
}
