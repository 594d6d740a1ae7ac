package io.reprise.broker.engine.live;

import io.reprise.broker.engine.live.Beginning.Chosen;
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
 * Selects the snapshots, history or missed messages that a new subscriber receives first; see docs/snapshots.md. Used
 * only by the live loop. It never reads the database.
 */
final class Beginnings {
    private final Subjects subjects;

    Beginnings(Subjects subjects) {
        this.subjects = subjects;
    }

    /**
     * Selects the initial messages. Before a history or recovery request, the caller must evict messages that are too
     * old.
     *
     * @param lastMsgId the id of the last committed message
     */
    Beginning choose(List<TopicFilter> filters, LiveStart start, long lastMsgId, LiveLimits limits, long nowMillis) {
        if (start instanceof LiveStart.Nothing) {
            return new Beginning(List.of(), null, lastMsgId);
        }
        Collection<Subject> matching = matching(filters, start instanceof LiveStart.Snapshot);
        for (Subject subject : matching) {
            subjects.history().bound(subject, limits);
        }
        if (start instanceof LiveStart.AfterPosition after) {
            List<Chosen> missed = missed(matching, after.position(), nowMillis);
            return recovery(missed, matching, lastMsgId, limits, nowMillis);
        }
        if (start instanceof LiveStart.AfterMessage after) {
            // Temporary topics have no history, so missed messages on them cannot be detected.
            boolean reserved = filters.stream().anyMatch(filter -> filter.text().startsWith(TopicName.RESERVED_PREFIX));
            List<Chosen> missed = reserved ? null : missed(matching, after.msgId(), lastMsgId, nowMillis);
            return recovery(missed, matching, lastMsgId, limits, nowMillis);
        }
        int newest = start instanceof LiveStart.History history ? history.newest() : 0;
        List<Chosen> chosen = new ArrayList<>();
        for (Subject subject : matching) {
            int before = chosen.size();
            addKept(chosen, subject, startOfNewest(subject, newest, nowMillis), LiveMessageType.HISTORICAL, nowMillis);
            if (chosen.size() == before) {
                addSnapshot(chosen, subject, matching.size() == 1, limits, nowMillis);
            }
        }
        return new Beginning(chosen, null, lastMsgId);
    }

    private Beginning recovery(
            @Nullable List<Chosen> missed,
            Collection<Subject> matching,
            long lastMsgId,
            LiveLimits limits,
            long nowMillis) {
        if (missed != null) {
            return new Beginning(missed, true, lastMsgId);
        }
        List<Chosen> snapshots = new ArrayList<>();
        matching.forEach(subject -> addSnapshot(snapshots, subject, matching.size() == 1, limits, nowMillis));
        return new Beginning(snapshots, false, lastMsgId);
    }

    /** Returns a single subject's messages after a position, or null if any of them is or may be unavailable. */
    private static @Nullable List<Chosen> missed(Collection<Subject> matching, SubjectPosition after, long nowMillis) {
        List<Chosen> chosen = new ArrayList<>();
        for (Subject subject : matching) {
            SubjectPosition head = subject.head;
            long wanted = head.seq() - after.seq();
            if (!subject.isHeadSure || head.epoch() != after.epoch() || wanted < 0 || wanted > subject.keptCount()) {
                return null;
            }
            addKept(chosen, subject, subject.keptCount() - (int) wanted, LiveMessageType.RECOVERED, nowMillis);
        }
        return matching.isEmpty() ? null : chosen;
    }

    /**
     * Returns the matching subjects' messages after a message id, in id order, or null if any of them is unavailable.
     */
    private @Nullable List<Chosen> missed(
            Collection<Subject> matching, long afterMsgId, long lastMsgId, long nowMillis) {
        if (afterMsgId > lastMsgId || afterMsgId < subjects.forgottenThroughMsgId()) {
            return null;
        }
        List<Beginning.Kept> chosen = new ArrayList<>();
        for (Subject subject : matching) {
            if (afterMsgId < subject.goneThroughMsgId) {
                return null;
            }
            KeptRing kept = subject.kept;
            for (int i = subject.keptCount() - 1; kept != null && i >= 0 && kept.msgId(i) > afterMsgId; i--) {
                if (!kept.isExpired(i, nowMillis)) {
                    chosen.add(new Beginning.Kept(LiveMessageType.RECOVERED, kept.msgId(i), subject.head));
                }
            }
        }
        chosen.sort(Comparator.comparingLong(Beginning.Kept::msgId));
        return new ArrayList<>(chosen);
    }

    /** Returns the index from which the history has the wanted number of messages that have not expired, or 0. */
    private static int startOfNewest(Subject subject, int wanted, long nowMillis) {
        KeptRing kept = subject.kept;
        int from = subject.keptCount();
        int found = 0;
        while (kept != null && from > 0 && found < wanted) {
            from--;
            found += kept.isExpired(from, nowMillis) ? 0 : 1;
        }
        return from;
    }

    private static void addKept(List<Chosen> chosen, Subject subject, int from, LiveMessageType type, long nowMillis) {
        KeptRing kept = subject.kept;
        for (int i = from; kept != null && i < kept.size(); i++) {
            if (!kept.isExpired(i, nowMillis)) {
                chosen.add(new Beginning.Kept(type, kept.msgId(i), subject.head));
            }
        }
    }

    private static void addSnapshot(
            List<Chosen> chosen, Subject subject, boolean single, LiveLimits limits, long nowMillis) {
        if (subject.servesSnapshot(limits, nowMillis)) {
            chosen.add(Beginning.Snapshot.of(subject, single));
        }
    }

    /** Returns the known subjects that match any of the filters, without duplicates. */
    private Collection<Subject> matching(List<TopicFilter> filters, boolean snapshotsOnly) {
        Set<Subject> matching = new LinkedHashSet<>();

        for (TopicFilter filter : filters) {
            if (Subscriptions.isExact(filter)) {
                Subject subject = subjects.known(filter.pattern());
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
