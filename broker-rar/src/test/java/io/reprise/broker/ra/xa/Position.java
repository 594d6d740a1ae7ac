package io.reprise.broker.ra.xa;

import com.arjuna.ats.jta.resources.LastResourceCommitOptimisation;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jboss.tm.FirstResource;
import org.jboss.tm.LastResource;

/** Where Narayana calls a resource among the others, which it decides by the resource's type. */
enum Position {
    START,
    AS_ENLISTED,
    END,
    LAST_RESOURCE;

    XAResource of(XAResource resource) {
        return switch (this) {
            case START -> new Start(resource);
            case AS_ENLISTED -> resource;
            case END -> new End(resource);
            case LAST_RESOURCE -> new Last(resource);
        };
    }

    private record Start(XAResource target) implements Forwarding, FirstResource {}

    /** Outside WildFly, this marker changes only the order, and the resource still has both phases. */
    private record End(XAResource target) implements Forwarding, LastResource {}

    private record Last(XAResource target) implements Forwarding, LastResourceCommitOptimisation {}

    private interface Forwarding extends XAResource {
        XAResource target();

        @Override
        default void start(Xid xid, int flags) throws XAException {
            target().start(xid, flags);
        }

        @Override
        default void end(Xid xid, int flags) throws XAException {
            target().end(xid, flags);
        }

        @Override
        default int prepare(Xid xid) throws XAException {
            return target().prepare(xid);
        }

        @Override
        default void commit(Xid xid, boolean onePhase) throws XAException {
            target().commit(xid, onePhase);
        }

        @Override
        default void rollback(Xid xid) throws XAException {
            target().rollback(xid);
        }

        @Override
        default void forget(Xid xid) throws XAException {
            target().forget(xid);
        }

        @Override
        default Xid[] recover(int flags) throws XAException {
            return target().recover(flags);
        }

        @Override
        default boolean isSameRM(XAResource other) throws XAException {
            return target().isSameRM(other);
        }

        @Override
        default int getTransactionTimeout() throws XAException {
            return target().getTransactionTimeout();
        }

        @Override
        default boolean setTransactionTimeout(int seconds) throws XAException {
            return target().setTransactionTimeout(seconds);
        }
    }
}
