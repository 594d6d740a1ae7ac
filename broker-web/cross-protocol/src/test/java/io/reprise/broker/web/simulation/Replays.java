package io.reprise.broker.web.simulation;

import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Starts replays after a dry run, and holds each to what that predicted. Used by the operator's thread. */
final class Replays {
    /** A dry run cannot foresee the messages that arrive after it, so it is held only to the earlier ones. */
    private static final class Prediction {
        final long previewMillis = Journal.now();
        long startCount;
        long matchingMsgs;
        long firstMsgId;
        boolean hasSentFirstBatch;
        long discardsLeft = Long.MAX_VALUE;
    }

    /** The period in which a start or cancellation took effect. */
    private record Interruption(String endpoint, long fromMillis, long toMillis) {}

    private final List<Interruption> interruptions = new ArrayList<>();
    private final Round round;
    private final Vpn vpn;
    private final SettingsHistory settings;
    private final Dice dice;
    private final Map<String, List<Prediction>> predictions = new HashMap<>();
    private final Map<String, Prediction> unchecked = new HashMap<>();

    Replays(Round round, SettingsHistory settings, Dice dice) {
        this.settings = settings;
        this.round = round;
        this.dice = dice;
        vpn = round.vpn;
    }

    void start(String endpoint) {
        checkLast(endpoint);
        ReplayStart from = dice.percent(70)
                ? new ReplayStart.Beginning()
                : new ReplayStart.FromTime(Journal.CLOCK.instant().minusMillis(dice.below(500)), true);
        ReplayRequest request = new ReplayRequest(
                from,
                new ReplayEnd.WholeLog(),
                dice.pick(0, 100, 200),
                dice.pick("", "", "", Vpn.SELECTOR),
                dice.pick(ReplayBacklog.IN_ORDER, ReplayBacklog.IN_ORDER, ReplayBacklog.KEEP, ReplayBacklog.DISCARD),
                Optional.empty());
        Prediction prediction = new Prediction();
        prediction.startCount = vpn.replayStatus(endpoint).startCount() + 1;
        long oldestId = oldestLoggedId();
        Optional<EndpointView> previewed = vpn.endpoint(endpoint);
        ReplayPreview preview = vpn.broker().replay().preview(vpn.administrator, Vpn.kind(endpoint), endpoint, request);
        round.journal.note("operator", "replays " + endpoint + " with " + request + " after " + preview);
        predictions.computeIfAbsent(endpoint, first -> new ArrayList<>()).add(prediction);
        ReplayRange range = interrupting(
                endpoint, () -> vpn.broker().replay().start(vpn.administrator, Vpn.kind(endpoint), endpoint, request));
        round.count("replays");
        // The quota may have trimmed the log since the dry run, and an MQTT session may have lost its subscription.
        if (range.firstMsgId() == preview.range().firstMsgId() && previewed.equals(vpn.endpoint(endpoint))) {
            prediction.discardsLeft = preview.discardedMsgs();
            prediction.matchingMsgs = request.backlog().equals(ReplayBacklog.DISCARD) ? preview.matchingMsgs() : 0;
            prediction.firstMsgId = Math.max(oldestId, range.firstMsgId());
            unchecked.put(endpoint, prediction);
        }
    }

    void cancel(String endpoint) {
        round.journal.note("operator", "cancels the replay of " + endpoint);
        interrupting(endpoint, () -> {
            vpn.broker().replay().cancel(vpn.administrator, Vpn.kind(endpoint), endpoint);
            return endpoint;
        });
    }

    /** A trim before a replay's first batch moves its start, which its dry run could not foresee [LOG.md L52]. */
    void trimLog(Instant before) {
        List<String> starting = unchecked.keySet().stream()
                .filter(endpoint -> vpn.endpoint(endpoint).isPresent()
                        && vpn.replayStatus(endpoint).state() == ReplayState.INITIALIZING)
                .toList();
        round.journal.note("operator", "trims the log before " + before + "; replays that are starting: " + starting);
        starting.stream().map(unchecked::remove).forEach(prediction -> prediction.discardsLeft = Long.MAX_VALUE);
        vpn.run(administration -> administration.replayLog().trimOlderThan(before));
    }

    /** The quota can trim the log before a replay's first batch too. Call it often, because a later trim must not excuse that replay. */
    void watchStarts() {
        Map.copyOf(unchecked).forEach((endpoint, prediction) -> {
            if (prediction.hasSentFirstBatch || vpn.endpoint(endpoint).isEmpty()) {
                return;
            }
            prediction.hasSentFirstBatch = vpn.replayStatus(endpoint).state() != ReplayState.INITIALIZING;
            if (oldestLoggedId() > prediction.firstMsgId) {
                round.journal.note("operator", "finds the log trimmed at the start of the replay of " + endpoint);
                prediction.discardsLeft = Long.MAX_VALUE;
                unchecked.remove(endpoint);
            }
        });
    }

    /** Returns 0 if there is none. */
    private long oldestLoggedId() {
        return vpn.call(administration -> administration.replayLogView().isEmpty()
                ? 0L
                : administration.replayLog().after(0, 1).stream()
                        .mapToLong(LoggedMessage::msgId)
                        .findFirst()
                        .orElse(0));
    }

    private <T> T interrupting(String endpoint, Supplier<T> request) {
        long fromMillis = Journal.now();
        try {
            return request.get();
        } finally {
            interruptions.add(new Interruption(endpoint, fromMillis, Journal.now()));
        }
    }

    /** Counts the starts and cancellations in a period. Each can repeat a delivery that is in progress [docs/replay.md]. */
    long interruptions(String endpoint, long fromMillis, long toMillis) {
        return interruptions.stream()
                .filter(each -> each.endpoint().equals(endpoint)
                        && each.toMillis() >= fromMillis
                        && each.fromMillis() <= toMillis)
                .count();
    }

    /** Checks the endpoint's last replay, if it has read its whole range. Call it before that replay's status is lost. */
    void checkLast(String endpoint) {
        watchStarts();
        Prediction last = unchecked.remove(endpoint);
        ReplayStatus status = vpn.replayStatus(endpoint);
        boolean fed = status.state() == ReplayState.COMPLETE || status.state() == ReplayState.PENDING_COMPLETE;
        if (last != null
                && fed
                && status.startCount() == last.startCount
                && status.replayedTxMsgs() < last.matchingMsgs
                && !settings.mayHave(endpoint, last.previewMillis, Long.MAX_VALUE, SettingsHistory.KEEPS_ONLY_NEWEST)) {
            round.journal.violation("The dry run on %s matched %d messages, but the replay delivered fewer: %s"
                    .formatted(endpoint, last.matchingMsgs, status));
        }
    }

    /** Counts a discarded message against the dry run of the replay that set it aside, and returns whether that predicted it. */
    boolean takePredictedDiscard(String endpoint, long queuedMillis, long setAsideMillis) {
        return predictions.getOrDefault(endpoint, List.of()).stream()
                .filter(prediction -> prediction.previewMillis <= setAsideMillis)
                .reduce((earlier, later) -> later)
                .filter(prediction -> queuedMillis >= prediction.previewMillis || prediction.discardsLeft-- > 0)
                .isPresent();
    }
}
