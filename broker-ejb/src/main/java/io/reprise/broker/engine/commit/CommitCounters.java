package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.traffic.Meter;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayFailure;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts the results of the {@link Committer} since the broker started. Any thread may read the counters. */
public final class CommitCounters {
    final LongAdder published = new LongAdder();
    final LongAdder duplicates = new LongAdder();
    final LongAdder unrouted = new LongAdder();
    final LongAdder commits = new LongAdder();
    public final LongAdder lost = new LongAdder();
    public final Meter logged = new Meter();
    public final Meter trimmed = new Meter();
    final LongAdder overQuota = new LongAdder();
    public final LongAdder voidAcks = new LongAdder();
    public final LongAdder promoted = new LongAdder();
    public final LongAdder promotionDiscards = new LongAdder();
    private final LongAdder replaysStarted = new LongAdder();
    private final LongAdder replaysCompleted = new LongAdder();
    private final LongAdder replaysFailed = new LongAdder();
    private final LongAdder replayedMessages = new LongAdder();
    private final Map<ErrorCode, LongAdder> rejections = new EnumMap<>(ErrorCode.class);

    public CommitCounters() {
        for (ErrorCode code : ErrorCode.values()) {
            rejections.put(code, new LongAdder());
        }
    }

    /** Counts a log entry (one commit's row) that has been stored. */
    void committed(EntryHead head, int duplicatesInEntry) {
        commits.increment();
        duplicates.add(duplicatesInEntry);
        int copies = DelayedSlots.copiesIn(head);
        published.add(head.messages().size() - copies);
        long unroutedInEntry = -copies;
        head.effects().forEach(this::countReplayEffect);
        long loggedInEntry = 0;
        long loggedBytesInEntry = 0;
        for (MessageSlot slot : head.messages()) {
            if (slot.placements().size() == (slot.isPlacedOn(VpnState.SNAPSHOTS) ? 1 : 0)
                    && !slot.keys().cancels()) {
                unroutedInEntry++;
            }
            if (slot.logged()) {
                loggedInEntry++;
                loggedBytesInEntry += slot.sizeBytes();
            }
        }
        unrouted.add(unroutedInEntry);
        logged.add(head.lastTimeMillis(), loggedInEntry, loggedBytesInEntry);
    }

    void trimmed(long messages, long bytes, long timeMillis) {
        trimmed.add(timeMillis, messages, bytes);
    }

    private void countReplayEffect(Effect effect) {
        if (effect instanceof ReplayStarted) {
            replaysStarted.increment();
        } else if (effect instanceof ReplayFed fed) {
            replayedMessages.add(fed.msgIds().length);
        } else if (effect instanceof ReplayEnded ended) {
            (ended.failure() == ReplayFailure.NONE ? replaysCompleted : replaysFailed).increment();
        }
    }

    public long startedReplays() {
        return replaysStarted.sum();
    }

    public long completedReplays() {
        return replaysCompleted.sum();
    }

    public long failedReplays() {
        return replaysFailed.sum();
    }

    public long replayedMessages() {
        return replayedMessages.sum();
    }

    /** Returns the number of acknowledgements ignored because a replay had removed their messages. */
    public long voidAcks() {
        return voidAcks.sum();
    }

    /** Counts messages whose rejection was reported to the publisher. */
    public void rejected(ErrorCode code, int messages) {
        LongAdder counter = rejections.get(code);
        if (counter != null) {
            counter.add(messages);
        }
    }

    public long published() {
        return published.sum();
    }

    public long duplicates() {
        return duplicates.sum();
    }

    public long unrouted() {
        return unrouted.sum();
    }

    public long commits() {
        return commits.sum();
    }

    /** Returns how many non-persistent messages were confirmed before the write, and may not have been stored. */
    public long lost() {
        return lost.sum();
    }

    /** Returns the number of messages rejected by a full replay log ({@code discardReplayLogOverQuota}). */
    public long overQuota() {
        return overQuota.sum();
    }

    public long rejected() {
        return rejections.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /** Returns the rejections by reason, omitting reasons that never occurred. */
    public Map<ErrorCode, Long> rejections() {
        Map<ErrorCode, Long> result = new EnumMap<>(ErrorCode.class);
        rejections.forEach((code, counter) -> {
            if (counter.sum() > 0) {
                result.put(code, counter.sum());
            }
        });
        return result;
    }
}
