package io.reprise.broker.engine.live;

import io.reprise.broker.engine.live.InitialMessages.InitialMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the snapshots (retained messages), recent messages or missed messages that a new subscriber receives first;
 * see docs/snapshots.md. Used only by the {@link LiveLoop}. It never reads the database.
 */
record InitialMessageSelector(Subjects subjects) {

    /**
     * Selects the initial messages as of the last committed id. For a history or recovery request, the caller must
     * first evict messages that are too old.
     */
    InitialMessages select(
            List<TopicFilter> filters, LiveStart start, long lastMsgId, LiveLimits limits, long nowMillis) {
        if (start instanceof LiveStart.Nothing) {
            return new InitialMessages(List.of(), null, lastMsgId);
        }
        Collection<Subject> matching = findSubjects(filters, start instanceof LiveStart.Snapshot);
        for (Subject subject : matching) {
            subjects.history().enforceLimits(subject, limits);
        }
        if (start instanceof LiveStart.AfterPosition after) {
            List<InitialMessage> missed = findMissed(matching, after.position(), nowMillis);
            return recoveryResult(missed, matching, lastMsgId, limits, nowMillis);
        }
        if (start instanceof LiveStart.AfterMessage after) {
            // Temporary topics have no history, so missed messages on them cannot be detected.
            boolean reserved = filters.stream().anyMatch(filter -> filter.text().startsWith(TopicName.RESERVED_PREFIX));
            List<InitialMessage> missed = reserved ? null : findMissed(matching, after.msgId(), lastMsgId, nowMillis);
            return recoveryResult(missed, matching, lastMsgId, limits, nowMillis);
        }
        int newest = start instanceof LiveStart.History history ? history.newest() : 0;
        List<InitialMessage> selected = new ArrayList<>();
        for (Subject subject : matching) {
            int before = selected.size();
            addHistory(
                    selected,
                    subject,
                    startOfNewest(subject, newest, nowMillis),
                    LiveMessageType.HISTORICAL,
                    nowMillis);
            if (selected.size() == before) {
                addSnapshot(selected, subject, matching.size() == 1, limits, nowMillis);
            }
        }
        return new InitialMessages(selected, null, lastMsgId);
    }

    private InitialMessages recoveryResult(
            @Nullable List<InitialMessage> missed,
            Collection<Subject> matching,
            long lastMsgId,
            LiveLimits limits,
            long nowMillis) {
        if (missed != null) {
            return new InitialMessages(missed, true, lastMsgId);
        }
        List<InitialMessage> snapshots = new ArrayList<>();
        matching.forEach(subject -> addSnapshot(snapshots, subject, matching.size() == 1, limits, nowMillis));
        return new InitialMessages(snapshots, false, lastMsgId);
    }

    /** Returns a single subject's messages after a position, or null if any of them is or may be unavailable. */
    private static @Nullable List<InitialMessage> findMissed(
            Collection<Subject> matching, SubjectPosition after, long nowMillis) {
        List<InitialMessage> selected = new ArrayList<>();
        for (Subject subject : matching) {
            SubjectPosition head = subject.head;
            long count = head.seq() - after.seq();
            if (!subject.isHeadKnown || head.epoch() != after.epoch() || count < 0 || count > subject.historySize()) {
                return null;
            }
            addHistory(selected, subject, subject.historySize() - (int) count, LiveMessageType.RECOVERED, nowMillis);
        }
        return matching.isEmpty() ? null : selected;
    }

    /** Returns the subjects' messages after an id, in id order, or null if any of them is unavailable. */
    private @Nullable List<InitialMessage> findMissed(
            Collection<Subject> matching, long afterMsgId, long lastMsgId, long nowMillis) {
        if (afterMsgId > lastMsgId || afterMsgId < subjects.forgottenThroughMsgId()) {
            return null;
        }
        List<InitialMessages.HistoryMessage> selected = new ArrayList<>();
        for (Subject subject : matching) {
            if (afterMsgId < subject.evictedThroughMsgId) {
                return null;
            }
            HistoryBuffer history = subject.history;
            for (int i = subject.historySize() - 1; history != null && i >= 0 && history.msgId(i) > afterMsgId; i--) {
                if (!history.isExpired(i, nowMillis)) {
                    selected.add(new InitialMessages.HistoryMessage(
                            LiveMessageType.RECOVERED, history.msgId(i), subject.head));
                }
            }
        }
        selected.sort(Comparator.comparingLong(InitialMessages.HistoryMessage::msgId));
        return new ArrayList<>(selected);
    }

    /** Returns the index from which the history has the wanted number of messages that have not expired, or 0. */
    private static int startOfNewest(Subject subject, int count, long nowMillis) {
        HistoryBuffer history = subject.history;
        int from = subject.historySize();
        int found = 0;
        while (history != null && from > 0 && found < count) {
            from--;
            found += history.isExpired(from, nowMillis) ? 0 : 1;
        }
        return from;
    }

    private static void addHistory(
            List<InitialMessage> selected, Subject subject, int from, LiveMessageType type, long nowMillis) {
        HistoryBuffer history = subject.history;
        for (int i = from; history != null && i < history.size(); i++) {
            if (!history.isExpired(i, nowMillis)) {
                selected.add(new InitialMessages.HistoryMessage(type, history.msgId(i), subject.head));
            }
        }
    }

    private static void addSnapshot(
            List<InitialMessage> selected, Subject subject, boolean single, LiveLimits limits, long nowMillis) {
        if (subject.servesSnapshot(limits, nowMillis)) {
            selected.add(InitialMessages.Snapshot.of(subject, single));
        }
    }

    /** Returns the known subjects that match any of the filters, without duplicates. */
    private Collection<Subject> findSubjects(List<TopicFilter> filters, boolean snapshotsOnly) {
        Set<Subject> matching = new LinkedHashSet<>();

        for (TopicFilter filter : filters) {
            if (Subscriptions.isExact(filter)) {
                Subject subject = subjects.find(filter.pattern());
                if (subject != null) {
                    matching.add(subject);
                }
            } else {
                subjects.addMatching(filter, snapshotsOnly, matching);
            }
        }
        return matching;
    }
}
