package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Selects a subscriber's messages after a position from the {@link History}, in id order. For a few subjects it merges their histories,
 * and for many it filters the VPN's. It ends with a <em>gap</em> if one of the messages is evicted first. Used only by the {@link LiveLoop}.
 */
final class HistoryScan implements Scan {
    private final Subjects subjects;
    private final SubjectSearch search;
    private final Range range;
    private final Consumer<Selected> subscriber;

    private long positionMsgId;
    private boolean hasGap;
    private boolean isComplete;

    /** @param newestOnly whether only the newest message of each subject is wanted */
    record Range(LiveMessageType type, long afterMsgId, long throughMsgId, boolean newestOnly) {}

    private record Place(Subject subject, HistoryBuffer history, int index) {
        long msgId() {
            return history.msgId(index);
        }
    }

    HistoryScan(Subjects subjects, SubjectSearch search, Range range, Consumer<Selected> subscriber) {
        this.subjects = subjects;
        this.search = search;
        this.range = range;
        this.subscriber = subscriber;
        this.positionMsgId = range.afterMsgId();
    }

    @Override
    public List<TopicFilter> filters() {
        return search.filters();
    }

    @Override
    public boolean isFinished() {
        return isComplete || hasGap;
    }

    boolean hasGap() {
        return hasGap;
    }

    void evicted(long msgId, boolean isNewest) {
        hasGap |= msgId > positionMsgId && msgId <= range.throughMsgId() && (isNewest || !range.newestOnly());
    }

    @Override
    public void selectPage(LiveLimits limits, long nowMillis) {
        if (hasGap) {
            return;
        }
        isComplete = positionMsgId >= range.throughMsgId() || !selectMore(nowMillis);
    }

    /** Returns whether more may follow. */
    private boolean selectMore(long nowMillis) {
        Collection<Subject> few = search.findIfFew();
        return few == null ? filter(nowMillis) : merge(few, nowMillis);
    }

    private boolean filter(long nowMillis) {
        return subjects.history()
                .forEachAfter(positionMsgId, range.throughMsgId(), subjects.pageSize(), (subject, msgId) -> {
                    positionMsgId = msgId;
                    HistoryBuffer history = subject.history;
                    int index = history != null && search.matches(subject.topic) ? history.indexOf(msgId) : -1;
                    if (history != null && index >= 0) {
                        select(new Place(subject, history, index), nowMillis);
                    }
                });
    }

    private boolean merge(Collection<Subject> matching, long nowMillis) {
        PriorityQueue<Place> next = new PriorityQueue<>(Comparator.comparingLong(Place::msgId));
        for (Subject subject : matching) {
            if (subject.history != null) {
                addIfInRange(next, new Place(subject, subject.history, subject.history.indexAfter(positionMsgId)));
            }
        }
        for (int i = 0; i < subjects.pageSize() && !next.isEmpty(); i++) {
            Place place = next.remove();
            positionMsgId = place.msgId();
            select(place, nowMillis);
            addIfInRange(next, new Place(place.subject(), place.history(), place.index() + 1));
        }
        return !next.isEmpty();
    }

    private void addIfInRange(PriorityQueue<Place> places, Place place) {
        if (place.index() < place.history().size() && place.msgId() <= range.throughMsgId()) {
            places.add(place);
        }
    }

    private void select(Place place, long nowMillis) {
        boolean isReplaced =
                range.newestOnly() && place.index() < place.history().size() - 1;
        if (!isReplaced && !place.history().isExpired(place.index(), nowMillis)) {
            subscriber.accept(new Selected.HistoryMessage(range.type(), place.msgId(), place.subject().head));
        }
    }
}
