package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect.BranchResolved;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.Events;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongFunction;

/**
 * Derives events from commits (see docs/reference/events.md). The commit thread only inspects them. Another thread
 * reports the events, because logging may block.
 */
final class VpnEvents implements CommitListener {
    private static final long TRIM_QUIET_PERIOD_MILLIS = 60_000;

    private final CommitListener metrics;
    private final Events events;
    private final String vpn;
    private final Executor background;
    /** Used only by the committer thread. */
    private long lastTrimMillis;

    VpnEvents(CommitListener metrics, Events events, String vpn, Executor background) {
        this.metrics = metrics;
        this.events = events;
        this.vpn = vpn;
        this.background = background;
    }

    @Override
    public void committed(long nanos, int operations, int messages, int bytes) {
        metrics.committed(nanos, operations, messages, bytes);
    }

    @Override
    public void publishConfirmed(long nanos) {
        metrics.publishConfirmed(nanos);
    }

    @Override
    public void delivered(long millis) {
        metrics.delivered(millis);
    }

    @Override
    public void applied(EntryHead head, LongFunction<String> endpoints) {
        Map<String, Integer> deadLettered = new TreeMap<>();
        for (MessageSlot slot : head.messages()) {
            Alias alias = slot.alias();
            if (alias != null && alias.dead()) {
                deadLettered.merge(alias.sourceName(), 1, Integer::sum);
            }
        }
        deadLettered.forEach((endpoint, count) -> report(
                EventCode.MESSAGE_DEAD_LETTERED, count, count + " of '" + endpoint + "' to its dead message queue"));
        int retried = head.effects().stream()
                .mapToInt(effect -> effect instanceof Removed removed && removed.reason() == Removal.RETRIED
                        ? removed.msgIds().length
                        : 0)
                .sum();
        if (retried > 0) {
            report(EventCode.MESSAGE_RETRIED, retried, retried + " back to their source endpoints");
        }
        head.effects().forEach(effect -> {
            if (effect instanceof Trimmed trimmed) {
                logTrimmed(trimmed, head.lastTimeMillis());
            } else if (effect instanceof ReplayStarted started) {
                replayStarted(started, endpoints.apply(started.endpointId()));
            } else if (effect instanceof BranchResolved resolved) {
                TransactionView branch = resolved.outcome();
                report(
                        EventCode.BRANCH_RESOLVED,
                        1,
                        "branch " + branch.xid() + " of node '" + branch.node() + "' is "
                                + branch.state().text());
            } else if (effect instanceof ReplaySkipped skipped) {
                report(
                        EventCode.REPLAY_MESSAGES_SKIPPED,
                        skipped.messages(),
                        endpoints.apply(skipped.endpointId()) + ": messages " + skipped.firstMsgId() + " to "
                                + skipped.lastMsgId() + " are damaged, or include erased ones");
            } else if (effect instanceof ReplayEnded ended) {
                replayEnded(ended, endpoints.apply(ended.endpointId()));
            }
        });
    }

    private void replayStarted(ReplayStarted started, String endpoint) {
        String id = started.replayId().isEmpty() ? "" : ", replayId '" + started.replayId() + "'";
        report(
                EventCode.REPLAY_STARTED,
                1,
                endpoint + ": matching messages from " + (started.fromMsgId() + 1) + " to " + started.throughMsgId()
                        + id
                        + (started.scope().selector().isEmpty()
                                ? ""
                                : ", selector " + started.scope().selector())
                        + (started.scope().keepsBacklog() ? ", keeping the backlog" : ""));
    }

    private void replayEnded(ReplayEnded ended, String endpoint) {
        if (ended.failure() == ReplayFailure.NONE) {
            report(EventCode.REPLAY_COMPLETED, 1, endpoint);
        } else {
            report(
                    EventCode.REPLAY_FAILED,
                    1,
                    endpoint + ": " + ended.failure().reason() + ". "
                            + ended.failure().text());
        }
    }

    /** Reports only the first trim after a quiet period, because a full log is trimmed every few commits. */
    private void logTrimmed(Trimmed trimmed, long timeMillis) {
        boolean afterQuietPeriod = timeMillis - lastTrimMillis >= TRIM_QUIET_PERIOD_MILLIS;
        lastTrimMillis = timeMillis;
        if (afterQuietPeriod) {
            report(
                    EventCode.REPLAY_LOG_TRIMMED,
                    1,
                    "the replay log begins after message " + trimmed.throughMsgId() + "; " + trimmed.trimmedCount()
                            + " messages have been trimmed since it was created");
        }
    }

    @Override
    public void deliveryLimitLowered(String endpoint, long msgId, int deliveries, int limit) {
        report(
                EventCode.REDELIVERY_LIMIT_LOWERED,
                1,
                "message " + msgId + " on " + endpoint + " was delivered " + deliveries + " times; allowed: " + limit);
    }

    @Override
    public void logOverQuota(long messages) {
        report(EventCode.REPLAY_LOG_OVER_QUOTA, messages, messages + " refused: the replay log has no room for them");
    }

    private void report(EventCode code, long count, String detail) {
        try {
            background.execute(() -> events.record(code, vpn, count, detail));
        } catch (RejectedExecutionException e) {
            SafeLogger.of(VpnEvents.class)
                    .log(System.Logger.Level.DEBUG, "event not reported: the server is stopping", e);
        }
    }
}
