package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;
import java.util.function.Consumer;
import org.hibernate.StatelessSession;
import org.hibernate.Transaction;

/** Makes one attempt to insert a log entry (one commit's row). Exceptions of the database or of a configuration change propagate. */
@FunctionalInterface
interface AppendAction {
    /** Inserts the entry with one autocommit statement [LOG.md L1]. */
    AppendAction INSERT = StatelessSession::insert;

    void run(StatelessSession session, LogEntry entry);

    /**
     * Returns an action that writes a configuration change and the entry in one transaction [LOG.md L6]. The entry is
     * inserted last, so that its row is locked only briefly.
     *
     * <p>If an earlier attempt with an unknown outcome did commit, the change may collide with its own rows. The row
     * stored under the commit number then shows what happened.
     */
    static AppendAction withConfiguration(Consumer<ConfigurationWrites> change) {
        return (session, entry) -> {
            Transaction transaction = session.beginTransaction();
            try {
                runChange(change, session);
                session.insert(entry);
                transaction.commit();
            } catch (RuntimeException failure) {
                SessionRunner.rollback(transaction, failure);
                throw failure;
            }
        };
    }

    private static void runChange(Consumer<ConfigurationWrites> change, StatelessSession session) {
        try {
            change.accept(new SessionWrites(session));
        } catch (RuntimeException failure) {
            throw new ChangeFailure(failure);
        }
    }

    /** Executes each write immediately, in the session's transaction. */
    record SessionWrites(StatelessSession session) implements ConfigurationWrites {
        @Override
        public void insert(Object entity) {
            session.insert(entity);
        }

        @Override
        public void update(Object entity) {
            session.update(entity);
        }

        @Override
        public void delete(Object entity) {
            session.delete(entity);
        }
    }

    /**
     * A failure of the configuration change rather than of the entry. A duplicate key here does not show whether the
     * commit number is taken.
     */
    final class ChangeFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ChangeFailure(RuntimeException cause) {
            super(SqlFailure.text(cause), cause);
        }

        /** Returns whether a retry would fail in the same way. */
        boolean isDefinite() {
            return SqlFailure.of(this) != SqlFailure.UNCLEAR;
        }
    }
}
