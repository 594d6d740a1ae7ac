package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Selects the snapshot or the recent messages of each matching subject, as they were when the scan began.
 *
 * <p>For example, a scan has reached {@code prices/coffee} when {@code prices/tea} changes. It selects the old price of tea at once, and
 * skips that subject later. The new price follows as an update. Used only by the {@link LiveLoop}.
 */
final class SubjectScan implements Scan {
    /** The VPN's changed snapshots are examined instead of the matching subjects, if they fill at most this many pages. */
    private static final int FEW_CHANGES_PAGES = 8;

    private final SnapshotMemory snapshots;
    private final SubjectSearch search;
    private final int pageSize;
    private final long startChangeNo;
    private final int newest;
    private final long afterOrder;
    private final Consumer<Selected> subscriber;

    private @Nullable String nextTopic = "";
    private long snapshotCount;

    /**
     * @param newest the number of messages to take from each subject's history; 0 for its snapshot
     * @param afterOrder leaves out the snapshots up to this {@link Subject#snapshotOrder}
     */
    SubjectScan(Subjects subjects, SubjectSearch search, int newest, long afterOrder, Consumer<Selected> subscriber) {
        this.snapshots = subjects.snapshots();
        this.search = search;
        this.pageSize = subjects.pageSize();
        this.startChangeNo = subjects.scans().lastChangeNo();
        this.newest = newest;
        this.afterOrder = afterOrder;
        this.subscriber = subscriber;
    }

    @Override
    public List<TopicFilter> filters() {
        return search.filters();
    }

    @Override
    public boolean isFinished() {
        return nextTopic == null;
    }

    long snapshotCount() {
        return snapshotCount;
    }

    /** Also safe to call from the only thread that selects pages. */
    boolean hasPassed(String topic) {
        return nextTopic == null || topic.compareTo(nextTopic) < 0;
    }

    @Override
    public void selectPage(LiveLimits limits, long nowMillis) {
        List<Subject> changed = afterOrder > 0 && "".equals(nextTopic)
                ? snapshots.changedAfter(afterOrder, FEW_CHANGES_PAGES * pageSize)
                : null;
        if (changed != null) {
            changed.stream()
                    .filter(subject -> search.matches(subject.topic))
                    .forEach(subject -> select(subject, limits, nowMillis));
            nextTopic = null;
            return;
        }
        SubjectSearch.Page page = search.page(requireNonNull(nextTopic), newest == 0);
        nextTopic = page.nextTopic();
        int selected = 0;
        for (Subject subject : page.subjects()) {
            if (selected >= pageSize) {
                nextTopic = subject.topic;
                return;
            }
            selected += select(subject, limits, nowMillis);
        }
    }

    void beforeChange(Subject subject, LiveLimits limits, long nowMillis) {
        if (!hasPassed(subject.topic)) {
            select(subject, limits, nowMillis);
        }
    }

    /** Returns the number of messages selected. */
    private int select(Subject subject, LiveLimits limits, long nowMillis) {
        if (subject.changeNo > startChangeNo) {
            return 0;
        }
        int recent = subject.history == null ? 0 : selectRecent(subject.history, subject.head, nowMillis);
        if (recent == 0 && subject.snapshotOrder > afterOrder && subject.servesSnapshot(limits, nowMillis)) {
            subscriber.accept(Selected.Snapshot.of(subject));
            snapshotCount++;
            return 1;
        }
        return recent;
    }

    private int selectRecent(HistoryBuffer history, SubjectPosition head, long nowMillis) {
        int from = history.size();
        int found = 0;
        while (from > 0 && found < newest) {
            from--;
            found += history.isExpired(from, nowMillis) ? 0 : 1;
        }
        for (int i = from; i < history.size(); i++) {
            if (!history.isExpired(i, nowMillis)) {
                subscriber.accept(new Selected.HistoryMessage(LiveMessageType.HISTORICAL, history.msgId(i), head));
            }
        }
        return found;
    }
}
