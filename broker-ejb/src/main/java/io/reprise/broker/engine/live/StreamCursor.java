package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicName;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages that a {@link LiveStream} does not get through its buffer, a page whenever the subscriber has taken the last one.
 *
 * <ol>
 *   <li>A stream <em>starts</em> at a message id. It gets the snapshots, recent messages or missed messages up to that id, and a status.
 *       Later messages wait in its buffer.
 *   <li>If the buffer overflows, the stream is <em>behind</em>. After the buffer, it reads the history until it reaches the newest message.
 *   <li>If a message that it needs has been evicted, it <em>resynchronises</em>: it starts again, with a pass over all snapshots. A slow
 *       subscriber is behind again by then, so further passes send the snapshots that changed meanwhile. The status follows the last pass.
 * </ol>
 *
 * Used only under the lock of the {@link LiveLoop} and, except for {@link #close}, the stream's monitor.
 */
final class StreamCursor {
    private final LiveRequest request;
    private final StreamQueue queue;
    private final Consumer<Selected> subscriber;
    private final LiveState state;
    private final Subjects subjects;

    private PublishPoint startPoint = PublishPoint.END;
    private boolean isResync;
    private long previousPassSize;
    private boolean hasLostSnapshot;
    private @Nullable SubjectSearch search;
    private @Nullable GapCheck check;
    private @Nullable Scan first;
    private @Nullable HistoryScan behind;

    StreamCursor(LiveRequest request, StreamQueue queue, Consumer<Selected> subscriber, LiveState state) {
        this.request = request;
        this.queue = queue;
        this.subscriber = subscriber;
        this.state = state;
        this.subjects = state.subjects();
    }

    void start(LiveStart start) {
        startPoint = state.now();
        if (start instanceof LiveStart.Nothing) {
            queue.started(startPoint);
        } else if (start instanceof LiveStart.AfterPosition after) {
            recover(after.position());
        } else if (start instanceof LiveStart.AfterMessage after) {
            recover(after.msgId());
        } else {
            scanSubjects(start instanceof LiveStart.History history ? history.newest() : 0, 0);
        }
    }

    PublishPoint startPoint() {
        return startPoint;
    }

    private void recover(SubjectPosition after) {
        Subject subject = requireNonNull(subjects.find(request.filters().get(0).pattern()));
        long missed = subject.head.seq() - after.seq();
        if (!subject.isHeadKnown
                || subject.head.epoch() != after.epoch()
                || missed < 0
                || missed > subject.historySize()) {
            resync();
        } else {
            if (subject.hasDirectSnapshotSince(after)) {
                queue.addMissed(subject.snapshotOrder - 1, subject.snapshotOrder);
            }
            scanMissed(
                    missed == 0
                            ? startPoint.msgId()
                            : requireNonNull(subject.history).msgId(subject.historySize() - (int) missed) - 1);
        }
    }

    private void recover(long afterMsgId) {
        // Temporary topics have no history, so missed messages on them cannot be detected.
        if (afterMsgId > startPoint.msgId()
                || request.filters().stream().anyMatch(filter -> filter.text().startsWith(TopicName.RESERVED_PREFIX))) {
            resync();
        } else {
            check = new GapCheck(subjects, search(), afterMsgId, startPoint.msgId());
            queue.addMissed(
                    subjects.snapshots().orderBeforeDirectSince(afterMsgId, startPoint.order()), startPoint.order());
            scanMissed(afterMsgId);
        }
    }

    private void scanMissed(long afterMsgId) {
        first = new HistoryScan(
                subjects,
                search(),
                new HistoryScan.Range(LiveMessageType.RECOVERED, afterMsgId, startPoint.msgId(), false),
                subscriber);
        selectPage();
    }

    private void scanSubjects(int newest, long afterOrder) {
        first = new SubjectScan(subjects, search(), newest, afterOrder, subscriber);
        selectPage();
    }

    private SubjectSearch search() {
        if (search == null) {
            search = new SubjectSearch(subjects, request.filters());
        }
        return search;
    }

    /** Starts again at the newest message. Programs rebuild their table from what precedes the status, so that must be all snapshots. */
    void resync() {
        isResync = true;
        previousPassSize = Long.MAX_VALUE;
        beginPass(0);
    }

    private void beginPass(long afterOrder) {
        close();
        queue.restart();
        startPoint = state.now();
        hasLostSnapshot = false;
        scanSubjects(0, afterOrder);
    }

    /** Notes that a selected snapshot was replaced and deleted before it was read. Its successor comes in another pass, or as an update. */
    void snapshotLost() {
        hasLostSnapshot = true;
    }

    /** A subscriber whose passes do not get shorter is slower than its subjects. It gets its status too. */
    private void endPass(SubjectScan pass) {
        if ((queue.isFarFromLive() || hasLostSnapshot) && pass.snapshotCount() < previousPassSize) {
            previousPassSize = pass.snapshotCount();
            beginPass(startPoint.order());
        } else {
            first = null;
            queue.started(startPoint, new LiveEvent.Recovered(false));
        }
    }

    /** Continues in the history, with a message for which the buffer had no room. */
    void fallBehind(Update update) {
        long msgId = update.content().msgId();
        behind = new HistoryScan(
                subjects,
                search(),
                new HistoryScan.Range(
                        LiveMessageType.UPDATE,
                        msgId - 1,
                        Long.MAX_VALUE,
                        !request.conflation().isZero()),
                subscriber);
        subjects.scans().add(behind);
        if (!subjects.isInHistory(update.topic(), msgId)) {
            behind.evicted(msgId, true);
        }
    }

    void selectPage(DirectRange range) {
        range.selectPage(subjects, search());
    }

    void selectPage() {
        if (first instanceof SubjectScan pass && pass.isFinished()) {
            endPass(pass);
        } else if (first != null && check != null) {
            checkPage(check, first);
        } else if (first != null) {
            selectFirst(first);
        } else if (behind != null) {
            catchUp(behind);
        }
    }

    private void checkPage(GapCheck running, Scan missed) {
        running.checkPage();
        if (running.hasGap()) {
            resync();
        } else if (running.isFinished()) {
            check = null;
            selectFirst(missed);
        } else {
            subjects.scans().add(missed);
        }
    }

    private void selectFirst(Scan scan) {
        state.selectPage(scan);
        if (scan instanceof HistoryScan missed && missed.hasGap()) {
            resync();
        } else if (scan.isFinished() && !isResync) {
            first = null;
            if (scan instanceof HistoryScan) {
                queue.started(startPoint, new LiveEvent.Recovered(true));
            } else {
                queue.started(startPoint);
            }
        }
    }

    private void catchUp(HistoryScan scan) {
        state.selectPage(scan);
        if (scan.hasGap()) {
            resync();
        } else if (scan.isFinished()) {
            behind = null;
            queue.setBehind(false);
        }
    }

    void close() {
        subjects.scans().remove(first);
        subjects.scans().remove(behind);
        check = null;
        first = null;
        behind = null;
    }
}
