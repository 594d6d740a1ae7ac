package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.engine.store.Attempt.ChangeFailure;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Retries the insert of a log entry until it is known what is stored under its commit number [LOG.md L2]. The outcome
 * of each insert decides the next step:
 * <ul>
 *   <li>Success: {@code COMMITTED}.
 *   <li>Duplicate key: read the row. Our own entry means {@code COMMITTED} and another owner's means {@code FENCED}. If
 *       there is no row, insert again.
 *   <li>Definite rejection: insert again. After three rejections, insert an empty filler entry instead; once that is
 *       stored, the result is {@code REFUSED}.
 *   <li>Any other error: reconnect, and insert again if the previous entry is still ours. Otherwise the result is
 *       {@code FENCED} [LOG.md L9].
 * </ul>
 *
 * <p>If the caller stops the retries, the result is {@code ABANDONED}. A missing row never proves anything, so the same
 * bytes are sent until the primary key decides. Each instance is used once, by the committer thread.
 */
final class SlotContest {
    private static final System.Logger LOG = SafeLogger.of(SlotContest.class);
    private static final int REFUSALS_UNTIL_CLOSED = 3;

    private final PinnedLink link;
    private final OwnerWrites writes;
    private final LogEntry entry;
    private final LogEntry closing;
    private final Attempt attempt;

    private LogEntry sending;
    private int refusals;
    private String reason = "";

    SlotContest(PinnedLink link, OwnerWrites writes, LogEntry entry, Attempt attempt) {
        this.link = link;
        this.writes = writes;
        this.entry = entry;
        this.attempt = attempt;
        this.closing = Takeover.closing(entry);
        this.sending = entry;
    }

    /** Rejects the entry: from now on, only the filler entry is sent for its commit number. */
    void refuse(String why) {
        reason = why;
        sending = closing;
    }

    /** Handles a failed insert. Returns the final result, or null if another attempt is needed. */
    @Nullable
    AppendResult failed(Exception failure) {
        if (failure instanceof ChangeFailure change && change.isDefinite()) {
            refuse(SqlFailure.text(change));
            return null;
        }
        return switch (SqlFailure.of(failure)) {
            case DUPLICATE_KEY -> holder();
            case REFUSED -> refused(failure);
            case UNCLEAR -> unclear(failure);
        };
    }

    AppendResult settle(CountDownLatch givenUp) {
        try (Patience patience = new Patience(givenUp)) {
            while (patience.goOn()) {
                AppendResult result = round();
                if (result != null) {
                    return result;
                }
                writes.status().writeFailure(reason);
            }
        }
        return AppendResult.of(Kind.ABANDONED, "Stopped retrying entry " + entry.commitNo() + ": " + reason);
    }

    /** Returns the identity of the entry that was stored, given a result of {@code COMMITTED} or {@code REFUSED}. */
    SlotMark settled(AppendResult result) {
        return SlotMark.of(result.kind() == Kind.COMMITTED ? entry : closing);
    }

    private @Nullable AppendResult round() {
        try {
            StatelessSession session = link.session();
            if (session == null) {
                session = link.open();
                String fenced = checkNewConnection();
                if (!fenced.isEmpty()) {
                    return AppendResult.of(Kind.FENCED, fenced);
                }
            }
            if (isUnsafe(sending, writes.status())) {
                refuse(writes.status().unsafeSettings());
            }
            send(session);
            return done();
        } catch (SQLException | RuntimeException failure) {
            return failed(failure);
        }
    }

    /** The connection may lead to another server. Returns why this owner must not write there; empty if it may. */
    private String checkNewConnection() throws SQLException {
        if (writes.verify(link.connection()) == OwnerWrites.Verdict.ROLLED_BACK) {
            return writes.status().rollback();
        }
        writes.status().readSettings(link.connection());
        SlotMark before = writes.lastEntry();
        SlotMark found = link.read(before.commitNo());
        return before.equals(found)
                ? ""
                : "Ownership was lost before entry " + before.commitNo() + " was stored: " + found;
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
        (sending == closing ? Attempt.INSERT : attempt).run(session, sending);
    }

    private AppendResult done() {
        return sending == closing ? AppendResult.of(Kind.REFUSED, reason) : AppendResult.committed();
    }

    private @Nullable AppendResult holder() {
        try {
            SlotMark found = link.read(entry.commitNo());
            if (found == null) {
                return null;
            }
            if (found.equals(SlotMark.of(entry))) {
                return AppendResult.committed();
            }
            return found.equals(SlotMark.of(closing))
                    ? AppendResult.of(Kind.REFUSED, reason)
                    : AppendResult.of(
                            Kind.FENCED, "Entry " + entry.commitNo() + " was written by another owner: " + found);
        } catch (SQLException failure) {
            return unclear(failure);
        }
    }

    private @Nullable AppendResult refused(Exception failure) {
        note(failure);
        link.drop();
        if (++refusals >= REFUSALS_UNTIL_CLOSED) {
            sending = closing;
        }
        return null;
    }

    private @Nullable AppendResult unclear(Exception failure) {
        note(failure);
        link.drop();
        return null;
    }

    /** Logs a failure only when its cause differs from the previous one. */
    private void note(Exception failure) {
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
