package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages that a {@link LiveStream} does not get through its buffer, a page whenever the subscriber has taken the last one.
 *
 * <ol>
 *   <li>A stream <em>starts</em> at a message id. It gets the snapshots, recent messages or missed messages up to that id, and a status.
 *       Later messages wait in its buffer.
 *   <li>If the buffer overflows, the stream is <em>behind</em>. After the buffer, it reads the history until it reaches the newest message.
 *   <li>If a message that it needs has been evicted, it <em>resynchronises</em>: it starts again, with the snapshots that have changed.
 * </ol>
 *
 * Used only under the lock of the {@link LiveLoop}.
 */
final class StreamCursor {
    private final LiveStream stream;
    private final LiveState state;
    private final Subjects subjects;

    private long startMsgId;
    private boolean isResync;
    private @Nullable GapCheck check;
    private @Nullable Scan first;
    private @Nullable HistoryScan behind;

    StreamCursor(LiveStream stream, LiveState state) {
        this.stream = stream;
        this.state = state;
        this.subjects = state.subjects();
    }

    void start(LiveStart start) {
        startMsgId = state.lastMsgId();
        if (start instanceof LiveStart.Nothing) {
            stream.started(List.of(new LiveEvent.Begun(startMsgId)));
        } else if (start instanceof LiveStart.AfterPosition after) {
            recover(after.position());
        } else if (start instanceof LiveStart.AfterMessage after) {
            recover(after.msgId());
        } else {
            scanSubjects(start instanceof LiveStart.History history ? history.newest() : 0, 0);
        }
    }

    private void recover(SubjectPosition after) {
        Subject subject = requireNonNull(subjects.find(stream.filters().get(0).pattern()));
        long missed = subject.head.seq() - after.seq();
        if (!subject.isHeadKnown
                || subject.head.epoch() != after.epoch()
                || missed < 0
                || missed > subject.historySize()) {
            resync(0);
        } else {
            scanMissed(
                    search(),
                    missed == 0
                            ? startMsgId
                            : requireNonNull(subject.history).msgId(subject.historySize() - (int) missed) - 1);
        }
    }

    private void recover(long afterMsgId) {
        // Temporary topics have no history, so missed messages on them cannot be detected.
        if (afterMsgId > startMsgId
                || stream.filters().stream().anyMatch(filter -> filter.text().startsWith(TopicName.RESERVED_PREFIX))) {
            resync(0);
        } else {
            SubjectSearch search = search();
            check = new GapCheck(subjects, search, afterMsgId, startMsgId);
            scanMissed(search, afterMsgId);
        }
    }

    private void scanMissed(SubjectSearch search, long afterMsgId) {
        first = new HistoryScan(
                subjects,
                search,
                new HistoryScan.Range(LiveMessageType.RECOVERED, afterMsgId, startMsgId, false),
                stream::add);
        selectPage();
    }

    private void scanSubjects(int newest, long afterMsgId) {
        first = new SubjectScan(subjects, search(), newest, afterMsgId, stream::add);
        selectPage();
    }

    private SubjectSearch search() {
        return new SubjectSearch(subjects, stream.filters());
    }

    /** Starts again at the newest message, with the snapshots after an id. A returning subscriber gets all of them. */
    void resync(long afterMsgId) {
        close();
        stream.restart();
        startMsgId = state.lastMsgId();
        isResync = true;
        scanSubjects(0, afterMsgId);
    }

    void resyncFromStart() {
        resync(startMsgId);
    }

    /** Continues in the history, with a message for which the buffer had no room. */
    void fallBehind(Update update) {
        long msgId = update.content().msgId();
        behind = new HistoryScan(
                subjects,
                search(),
                new HistoryScan.Range(LiveMessageType.UPDATE, msgId - 1, Long.MAX_VALUE, stream.isConflated()),
                stream::add);
        subjects.scans().add(behind);
        if (!subjects.isInHistory(update.topic(), msgId)) {
            behind.evicted(msgId, true);
        }
    }

    void selectPage() {
        if (first != null && check != null) {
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
            resync(0);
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
            resync(0);
        } else if (scan.isFinished()) {
            first = null;
            LiveEvent begun = new LiveEvent.Begun(startMsgId);
            stream.started(
                    isResync || scan instanceof HistoryScan
                            ? List.of(new LiveEvent.Recovered(!isResync), begun)
                            : List.of(begun));
        }
    }

    private void catchUp(HistoryScan scan) {
        state.selectPage(scan);
        if (scan.hasGap()) {
            resync(scan.positionMsgId());
        } else if (scan.isFinished()) {
            behind = null;
            stream.caughtUp();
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
