package io.reprise.broker.engine.live;

import java.util.Collection;

/**
 * Finds out, a page at a time, whether a returning subscriber has missed a message that was evicted from the {@link History}. That
 * message's topic is either among the {@link Subjects#emptied} ones, or has a later message in the history, so only what followed the
 * position is examined. The matching subjects are examined instead if they are few, or if the position is too old for the first list.
 *
 * <p>Evictions during the check are noticed by the subscriber's {@link HistoryScan}. Used only by the {@link LiveLoop}.
 */
final class GapCheck {
    private enum Stage {
        EMPTIED,
        HISTORY,
        SUBJECTS,
        DONE
    }

    private final Subjects subjects;
    private final SubjectSearch search;
    private final long afterMsgId;
    private final long throughMsgId;

    private Stage stage;
    private long checkedMsgId;
    private String nextTopic = "";
    private boolean hasGap;

    GapCheck(Subjects subjects, SubjectSearch search, long afterMsgId, long throughMsgId) {
        this.subjects = subjects;
        this.search = search;
        this.afterMsgId = afterMsgId;
        this.throughMsgId = throughMsgId;
        this.checkedMsgId = afterMsgId;
        this.stage = afterMsgId >= subjects.evictedThroughMsgId() ? Stage.DONE : Stage.EMPTIED;
    }

    boolean isFinished() {
        return hasGap || stage == Stage.DONE;
    }

    boolean hasGap() {
        return hasGap;
    }

    void checkPage() {
        stage = switch (stage) {
            case EMPTIED -> subjects.emptied().knowsAllAfter(checkedMsgId) ? checkEmptied() : checkSubjects();
            case HISTORY -> checkHistory();
            case SUBJECTS -> checkSubjects();
            case DONE -> Stage.DONE;
        };
    }

    private Stage checkEmptied() {
        boolean hasMore = subjects.emptied().forEachAfter(checkedMsgId, subjects.pageSize(), (topic, msgId) -> {
            checkedMsgId = msgId;
            hasGap |= search.matches(topic);
        });
        if (hasMore) {
            return Stage.EMPTIED;
        }
        Collection<Subject> few = search.findIfFew();
        if (few == null) {
            checkedMsgId = afterMsgId;
            return checkHistory();
        }
        hasGap |= few.stream().anyMatch(this::hasLostMessages);
        return Stage.DONE;
    }

    private Stage checkHistory() {
        boolean hasMore = subjects.history()
                .forEachAfter(checkedMsgId, throughMsgId, subjects.pageSize(), (subject, msgId) -> {
                    checkedMsgId = msgId;
                    hasGap |= hasLostMessages(subject) && search.matches(subject.topic);
                });
        return hasMore ? Stage.HISTORY : Stage.DONE;
    }

    private Stage checkSubjects() {
        SubjectSearch.Page page = search.page(nextTopic, false);
        hasGap |= afterMsgId < subjects.forgottenThroughMsgId()
                || page.subjects().stream().anyMatch(this::hasLostMessages);
        if (page.nextTopic() == null) {
            return Stage.DONE;
        }
        nextTopic = page.nextTopic();
        return Stage.SUBJECTS;
    }

    private boolean hasLostMessages(Subject subject) {
        return subject.evictedThroughMsgId > afterMsgId;
    }
}
