package io.reprise.broker.engine.store;

import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.model.store.LogEntry;
import java.util.concurrent.CountDownLatch;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Writes log entries (one row per commit) in sequence over a {@link CommitterConnection}. A successful write takes one statement,
 * and {@link AppendRetry} handles every failure.
 *
 * <p>After it is fenced or abandoned, the writer writes nothing more: it cannot know what is stored under the last commit number,
 * and only a new takeover can find out. Used only by the committer thread, except for {@link #abandon()}.
 */
final class EntryWriter {
    private final CommitterConnection connection;
    private final CountDownLatch abandoned = new CountDownLatch(1);
    private final OwnerWrites writes;
    private @Nullable AppendResult terminalResult;

    EntryWriter(CommitterConnection connection, OwnerWrites writes) {
        this.connection = connection;
        this.writes = writes;
    }

    AppendResult write(LogEntry entry, AppendAction action) {
        if (terminalResult != null) {
            return terminalResult;
        }
        EntryIdentity last = writes.lastEntry();
        if (entry.commitNo() != last.commitNo() + 1) {
            throw new IllegalArgumentException("Entry " + entry.commitNo() + " after " + last.commitNo());
        }
        StatelessSession session = connection.session();
        if (session == null || !fits(entry) || AppendRetry.isUnsafe(entry, writes.status())) {
            return retry(entry, action, null);
        }
        try {
            action.run(session, entry);
        } catch (RuntimeException failure) {
            return retry(entry, action, failure);
        }
        writes.appended(EntryIdentity.of(entry));
        return AppendResult.committed();
    }

    /** Stops waiting for the database. The writer writes nothing more. May be called from any thread. */
    void abandon() {
        abandoned.countDown();
        connection.abort();
    }

    /** Closes the connection. Must be called only after the committer has stopped. */
    void close() {
        abandoned.countDown();
        connection.close();
    }

    private AppendResult retry(LogEntry entry, AppendAction action, @Nullable RuntimeException failure) {
        AppendRetry retry = new AppendRetry(connection, writes, entry, action);
        if (!fits(entry)) {
            retry.refuse("Entry of " + size(entry) + " bytes; max_allowed_packet allows " + connection.maxRowBytes());
        }
        AppendResult result = failure == null ? null : retry.onFailure(failure);
        if (result == null) {
            result = retry.retryUntilDecided(abandoned);
        }
        if (result.kind() == Kind.COMMITTED || result.kind() == Kind.REFUSED) {
            writes.appended(retry.storedEntry(result));
            writes.status().writeFailure("");
        } else {
            terminalResult = result;
        }
        return result;
    }

    private boolean fits(LogEntry entry) {
        return size(entry) <= connection.maxRowBytes();
    }

    private static long size(LogEntry entry) {
        byte[] body = entry.body();
        return (long) entry.head().length + (body == null ? 0 : body.length);
    }
}
