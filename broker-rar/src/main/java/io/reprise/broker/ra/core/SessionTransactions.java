package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import javax.transaction.xa.XAException;
import org.apache.activemq.artemis.api.core.ActiveMQExceptionType;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.RollbackMessage;
import org.jspecify.annotations.Nullable;

/** Decides in which transaction a session's work belongs, and completes local ones. Acknowledging by hand is a local transaction too. */
final class SessionTransactions {
    private final CoreSession session;
    private final RequestOrder order;
    private Transaction local = new Transaction();
    private @Nullable XaBranch branch;

    SessionTransactions(CoreSession session) {
        this.session = session;
        order = session.connection.order;
    }

    /** Returns null if a send takes effect at once. */
    @Nullable
    Transaction forSend() {
        return session.options.isAutoCommitSends() ? null : current();
    }

    /** Returns null if an acknowledgement takes effect at once. */
    @Nullable
    Transaction forAcknowledgement() {
        return session.options.isAutoCommitAcks() ? null : current();
    }

    private @Nullable Transaction current() {
        if (session.options.isXA()) {
            return branch == null ? null : branch.transaction();
        }
        return local;
    }

    @Nullable
    XaBranch branch() {
        return branch;
    }

    boolean isIdle() {
        return branch == null && local.isEmpty();
    }

    /** Directs further work into a branch, or with null out of any. */
    void associate(@Nullable XaBranch next) {
        if (branch != null) {
            branch.leave();
        }
        branch = next;
    }

    void commit(Packet request) {
        Transaction transaction = local;
        local = new Transaction();
        order.track(submit(transaction), 0, failure -> {
            if (failure == null) {
                transaction.stored();
                session.done(request);
                order.wire().allowTimeToRead();
                return;
            }
            transaction.rollBack().forEach(order::track);
            if (CoreErrors.endsConnection(failure.code()) || !session.requiresResponse(request)) {
                session.connection.unavailable(failure);
            } else {
                order.afterAll(() -> session.write(
                        CoreErrors.response(request, ActiveMQExceptionType.TRANSACTION_ROLLED_BACK, failure)));
            }
        });
    }

    PendingOutcome submit(Transaction transaction) {
        try {
            WorkUnit unit = transaction.unit();
            return unit.isEmpty() ? PendingOutcome.done() : session.connection.publisher.submit(unit);
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        }
    }

    /** The client has emptied its buffers. It is answered once the messages are requeued, so that they keep their order. */
    void rollback(RollbackMessage request) {
        // With CLIENT_ACKNOWLEDGE the client has reported every message that the application saw.
        boolean reported = session.options.isAutoCommitSends() && !session.options.isAutoCommitAcks();
        session.consumers.cancelDeliveries(
                request.isConsiderLastMessageAsDelivered() && !reported,
                this::rollBackCurrent,
                () -> session.done(request));
    }

    void rollBackCurrent() {
        local.rollBack().forEach(order::track);
        local = new Transaction();
        if (branch != null) {
            branch.rollBack(XAException.XA_RBROLLBACK).forEach(order::track);
            associate(null);
        }
    }
}
