package io.reprise.broker.ra.decision;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.ra.xa.XaFailure;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Prevents the rollback of rows whose message is already acknowledged [WILDFLY.md 68].
 *
 * <p>Suppose that a bean's connection breaks during {@code XA COMMIT}, and MariaDB has not noticed. It then tells recovery that it does not know
 * the branch, because the old session owns it. Narayana deletes the transaction's record, and later rolls the branch back as an orphan. It keeps
 * the record while another participant is unfinished. This resource is that participant: it commits last, and fails if another one has failed.
 */
final class DecisionKeeper implements XAResource {
    private final CommitNote note;
    private final BooleanSupplier anotherFailed;
    private volatile @Nullable BranchId prepared;
    private volatile boolean refused;

    DecisionKeeper(CommitNote note, BooleanSupplier anotherFailed) {
        this.note = note;
        this.anotherFailed = anotherFailed;
    }

    CommitNote note() {
        return note;
    }

    /** Returns its branch during the second phase. It stays empty if {@code same-rm-override} has made this join a datasource's branch. */
    Optional<BranchId> prepared() {
        return Optional.ofNullable(prepared);
    }

    boolean hasRefused() {
        return refused;
    }

    @Override
    public int prepare(Xid xid) {
        prepared = BranchId.of(xid);
        return XA_OK;
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (!onePhase && anotherFailed.getAsBoolean()) {
            refused = true;
            throw refusal(note.resourceNames());
        }
    }

    static XAException refusal(String awaited) {
        return XaFailure.withoutStackTrace(XAException.XA_RETRY, "The decision to commit is kept for " + awaited);
    }

    @Override
    public void rollback(Xid xid) {
        prepared = null;
    }

    @Override
    public void start(Xid xid, int flags) {}

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public void forget(Xid xid) {}

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    /** Recovery uses the connection factory's resource. */
    @Override
    public Xid[] recover(int flags) {
        return new Xid[0];
    }

    @Override
    public String toString() {
        return "DecisionKeeper[" + note.vpnName() + "]";
    }
}
