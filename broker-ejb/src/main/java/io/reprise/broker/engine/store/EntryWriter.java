package io.reprise.broker.engine.store;

import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.model.store.LogEntry;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Writes log entries in sequence over the committer's connection. A successful write takes one statement, and {@link
 * AppendRetry} handles every failure.
 *
 * <p>After it is fenced or abandoned, the writer writes nothing more: it cannot know what is stored under the last
 * commit number, and only a new takeover can find out. Used only by the committer thread, except for {@link
 * #abandon()}.
 */
final class EntryWriter {
    private final PinnedLink link;
    private final CountDownLatch givenUp = new CountDownLatch(1);
    private final OwnerWrites writes;
    private @Nullable AppendResult end;

    EntryWriter(PinnedLink link, OwnerWrites writes) {
        this.link = link;
        this.writes = writes;
    }

    AppendResult write(LogEntry entry, Attempt attempt) {
        if (end != null) {
            return end;
        }
        SlotMark last = writes.lastEntry();
        if (entry.commitNo() != last.commitNo() + 1) {
            throw new IllegalArgumentException("Entry " + entry.commitNo() + " after " + last.commitNo());
        }
        StatelessSession session = link.session();
        if (session == null || !fits(entry) || SlotContest.isUnsafe(entry, writes.status())) {
            return contest(entry, attempt, null);
        }
        try {
            attempt.run(session, entry);
        } catch (RuntimeException failure) {
            return contest(entry, attempt, failure);
        }
        writes.appended(SlotMark.of(entry));
        return AppendResult.committed();
    }

    /** Opens the connection before the first entry, so that the size limit is known. */
    void open() throws SQLException {
        link.open();
    }

    /** Stops waiting for the database. The writer writes nothing more. May be called from any thread. */
    void giveUp() {
        givenUp.countDown();
        link.cut();
    }

    /** Closes the connection. Must be called only after the committer has stopped. */
    void close() {
        givenUp.countDown();
        link.close();
    }

    private AppendResult contest(LogEntry entry, Attempt attempt, @Nullable RuntimeException failure) {
        SlotContest contest = new SlotContest(link, writes, entry, attempt);
        if (!fits(entry)) {
            contest.refuse("Entry of " + size(entry) + " bytes; max_allowed_packet allows " + link.maxRowBytes());
        }
        AppendResult result = failure == null ? null : contest.failed(failure);
        if (result == null) {
            result = contest.settle(givenUp);
        }
        if (result.kind() == Kind.COMMITTED || result.kind() == Kind.REFUSED) {
            writes.appended(contest.settled(result));
            writes.status().writeFailure("");
        } else {
            end = result;
        }
        return result;
    }

    private boolean fits(LogEntry entry) {
        return size(entry) <= link.maxRowBytes();
    }

    private static long size(LogEntry entry) {
        byte[] body = entry.body();
        return (long) entry.head().length + (body == null ? 0 : body.length);
    }
}
