package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.AppendAction.ChangeFailure;
import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Retries the insert of a log entry (one commit's row) until it is known what is stored under its commit number [LOG.md L2].
 * The outcome of each insert decides the next step:
 * <ul>
 *   <li>Success: {@code COMMITTED}.
 *   <li>Duplicate key: read the row. Our own entry means {@code COMMITTED} and another owner's means {@code FENCED}. If
 *       there is no row, insert again. Our own entry counts only once the database has confirmed a later write.
 *   <li>Definite rejection: insert again. After three rejections, insert an empty filler entry instead; once that is
 *       stored, the result is {@code REFUSED}.
 *   <li>Any other error: reconnect, and insert again if the previous entry is still ours. Otherwise the result is
 *       {@code FENCED} [LOG.md L9].
 * </ul>
 *
 * <p>If the caller stops the retries, the result is {@code ABANDONED}. A missing row never proves anything, so the same
 * bytes are sent until the primary key decides. Each instance is used once, by the committer thread.
 */
final class AppendRetry {
    private static final System.Logger LOG = SafeLogger.of(AppendRetry.class);
    private static final int MAX_REJECTIONS = 3;

    private final CommitterConnection connection;
    private final OwnerWrites writes;
    private final LogEntry entry;
    private final LogEntry filler;
    private final AppendAction action;

    private LogEntry entryToSend;
    private int rejections;
    private String reason = "";

    AppendRetry(CommitterConnection connection, OwnerWrites writes, LogEntry entry, AppendAction action) {
        this.connection = connection;
        this.writes = writes;
        this.entry = entry;
        this.action = action;
        this.filler = Takeover.fillerEntry(entry);
        this.entryToSend = entry;
    }

    /** Rejects the entry: from now on, only the filler entry is sent for its commit number. */
    void refuse(String cause) {
        reason = cause;
        entryToSend = filler;
    }

    /** Handles a failed insert. Returns the final result, or null if another attempt is needed. */
    @Nullable
    AppendResult onFailure(Exception failure) {
        if (failure instanceof ChangeFailure change && change.isDefinite()) {
            refuse(SqlFailure.text(change));
            return null;
        }
        return switch (SqlFailure.of(failure)) {
            case DUPLICATE_KEY -> onDuplicateKey();
            case REFUSED -> onRejection(failure);
            case UNCLEAR -> onUnknownOutcome(failure);
        };
    }

    AppendResult retryUntilDecided(CountDownLatch abandoned) {
        try (RetryBackoff backoff = new RetryBackoff(abandoned)) {
            while (backoff.awaitNextAttempt()) {
                AppendResult result = attemptOnce();
                if (result != null) {
                    return result;
                }
                writes.status().writeFailure(reason);
            }
        }
        return AppendResult.of(Kind.ABANDONED, "Stopped retrying entry " + entry.commitNo() + ": " + reason);
    }

    /** Returns the identity of the entry that was stored, given a result of {@code COMMITTED} or {@code REFUSED}. */
    EntryIdentity storedEntry(AppendResult result) {
        return EntryIdentity.of(result.kind() == Kind.COMMITTED ? entry : filler);
    }

    private @Nullable AppendResult attemptOnce() {
        try {
            StatelessSession session = connection.session();
            if (session == null) {
                session = connection.open();
                String fenceReason = checkNewConnection();
                if (!fenceReason.isEmpty()) {
                    return AppendResult.of(Kind.FENCED, fenceReason);
                }
            }
            if (isUnsafe(entryToSend, writes.status())) {
                refuse(writes.status().unsafeSettings());
            }
            send(session);
            return successResult();
        } catch (SQLException | RuntimeException failure) {
            return onFailure(failure);
        }
    }

    /** The connection may lead to another server. Returns why this owner must not write there; empty if it may. */
    private String checkNewConnection() throws SQLException {
        if (writes.verify(connection.connection()) == OwnerWrites.Verdict.ROLLED_BACK) {
            return writes.status().rollback();
        }
        writes.status().readSettings(connection.connection());
        EntryIdentity previous = writes.lastEntry();
        EntryIdentity found = connection.readIdentity(previous.commitNo());
        return previous.equals(found)
                ? ""
                : "Ownership was lost before entry " + previous.commitNo() + " was stored: " + found;
    }

    /** Whether the entry has a new persistent message that the database could lose after confirming it. */
    static boolean isUnsafe(LogEntry entry, StoreStatus status) {
        if (status.unsafeSettings().isEmpty()) {
            return false;
        }
        EntryHead head = EntryCodec.decode(entry.head());
        Stream<MessageSlot> prepared = head.effects().stream()
                .flatMap(effect ->
                        effect instanceof BranchPrepared branch ? branch.work().messages().stream() : Stream.empty());
        return Stream.concat(head.messages().stream(), prepared)
                .anyMatch(slot -> slot.persistent() && slot.alias() == null);
    }

    private void send(StatelessSession session) {
        (entryToSend == filler ? AppendAction.INSERT : action).run(session, entryToSend);
    }

    private AppendResult successResult() {
        return entryToSend == filler ? AppendResult.of(Kind.REFUSED, reason) : AppendResult.committed();
    }

    private @Nullable AppendResult onDuplicateKey() {
        try {
            EntryIdentity found = connection.readIdentity(entry.commitNo());
            if (found == null) {
                return null;
            }
            if (found.equals(EntryIdentity.of(entry))) {
                return confirmVisibleEntry();
            }
            return found.equals(EntryIdentity.of(filler))
                    ? AppendResult.of(Kind.REFUSED, reason)
                    : AppendResult.of(
                            Kind.FENCED, "Entry " + entry.commitNo() + " was written by another owner: " + found);
        } catch (SQLException failure) {
            return onUnknownOutcome(failure);
        }
    }

    /**
     * A row can be visible before it is on disk, or on a semi-synchronous replica. Both get commits in order, so the confirmation of a later
     * write covers it. A former owner cannot write, and its successor's takeover may be waiting for the same replica.
     */
    private AppendResult confirmVisibleEntry() throws SQLException {
        Connection open = connection.connection();
        return writes.updateOwnerRow(open, "touch = touch + 1") || !ServerCheck.isSemiSynchronous(open)
                ? AppendResult.committed()
                : AppendResult.of(
                        Kind.FENCED, "Ownership was lost before a replica confirmed entry " + entry.commitNo());
    }

    private @Nullable AppendResult onRejection(Exception failure) {
        logFailure(failure);
        connection.discard();
        if (++rejections >= MAX_REJECTIONS) {
            entryToSend = filler;
        }
        return null;
    }

    private @Nullable AppendResult onUnknownOutcome(Exception failure) {
        if (reason.isEmpty()) {
            logFailure(failure);
        }
        // The outage's alarm and summary report later causes.
        reason = SqlFailure.text(failure);
        connection.discard();
        return null;
    }

    /** Logs a failure only when its cause differs from the previous one. */
    private void logFailure(Exception failure) {
        String text = SqlFailure.text(failure);
        if (!text.equals(reason)) {
            reason = text;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "VPN {0}: storing entry {1} failed and will be retried: {2}",
                    entry.vpn(),
                    String.valueOf(entry.commitNo()),
                    text);
        }
    }
}
