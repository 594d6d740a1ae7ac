package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAAfterFailedMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXACommitMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAEndMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAForgetMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAGetInDoubtXidsResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAGetTimeoutResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAJoinMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAPrepareMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAResponseMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAResumeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXARollbackMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXASetTimeoutMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXASetTimeoutResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAStartMessage;
import org.jspecify.annotations.Nullable;

/**
 * Handles a session's XA requests. Before the second phase a rejection is {@code XA_RBROLLBACK}. An unknown outcome, and any failure in
 * the second phase, is {@code XAER_RMFAIL}, so that recovery tries again [LOG.md L25].
 */
final class XaRequests {
    /** Artemis's default. */
    private static final int DEFAULT_TIMEOUT_SECONDS = 300;

    private final CoreSession session;
    private final CoreConnection connection;
    private final OwnedXids xids;
    private final Map<XaBranch.Key, XaBranch> branches;
    private int timeoutSeconds = DEFAULT_TIMEOUT_SECONDS;

    XaRequests(CoreSession session) {
        this.session = session;
        connection = session.connection;
        xids = new OwnedXids(connection.client.identity().username());
        branches = connection.protocol.branches;
    }

    void handle(Packet packet) {
        if (!session.options.isXA()) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "The session is not an XA session");
        }
        switch (packet.getType()) {
            case PacketImpl.SESS_XA_START -> start(key(((SessionXAStartMessage) packet).getXid()));
            case PacketImpl.SESS_XA_JOIN -> join(key(((SessionXAJoinMessage) packet).getXid()));
            case PacketImpl.SESS_XA_RESUME -> join(key(((SessionXAResumeMessage) packet).getXid()));
            case PacketImpl.SESS_XA_SUSPEND -> session.consumers.whenBodiesAreSent(this::suspend);
            case PacketImpl.SESS_XA_END -> {
                SessionXAEndMessage request = (SessionXAEndMessage) packet;
                XaBranch.Key key = key(request.getXid());
                session.consumers.whenBodiesAreSent(() -> end(key, request.isFailed()));
            }
            case PacketImpl.SESS_XA_FAILED -> continueLost(key(((SessionXAAfterFailedMessage) packet).getXid()));
            case PacketImpl.SESS_XA_PREPARE -> prepare(key(((SessionXAPrepareMessage) packet).getXid()));
            case PacketImpl.SESS_XA_COMMIT -> commit((SessionXACommitMessage) packet);
            case PacketImpl.SESS_XA_ROLLBACK -> rollback(key(((SessionXARollbackMessage) packet).getXid()));
            case PacketImpl.SESS_XA_FORGET -> {
                BranchId id = xids.stored(((SessionXAForgetMessage) packet).getXid());
                decide(() -> connection.vpn().forgetHeuristic(id), this::answerDecision);
            }
            case PacketImpl.SESS_XA_INDOUBT_XIDS -> session.respondWith(packet, this::recover);
            case PacketImpl.SESS_XA_SET_TIMEOUT ->
                setTimeout(((SessionXASetTimeoutMessage) packet).getTimeoutSeconds());
            case PacketImpl.SESS_XA_GET_TIMEOUT ->
                session.write(new SessionXAGetTimeoutResponseMessage(timeoutSeconds));
            default -> throw new IllegalStateException("No handler for packet type " + packet.getType());
        }
    }

    /** As on Artemis, it also applies to the branch in which the session works. */
    private void setTimeout(int seconds) {
        timeoutSeconds = seconds > 0 ? seconds : DEFAULT_TIMEOUT_SECONDS;
        XaBranch current = session.transactions.branch();
        if (current != null) {
            current.rollBackAfter(timeoutSeconds, connection.wire.context().timer());
        }
        session.write(new SessionXASetTimeoutResponseMessage(true));
    }

    private XaBranch.Key key(Xid xid) {
        return new XaBranch.Key(connection.client.vpnName(), xids.stored(xid));
    }

    /** A branch that the session has not ended is rolled back: the client skips the end after a failure. */
    private void start(XaBranch.Key key) {
        session.transactions.rollBackCurrent();
        requireRoom();
        XaBranch branch = new XaBranch(key, branches);
        if (branches.putIfAbsent(key, branch) != null) {
            respond(XAException.XAER_DUPID, "The branch exists");
            return;
        }
        branch.rollBackAfter(timeoutSeconds, connection.wire.context().timer());
        enter(branch);
    }

    /** Branches that have rolled back are forgotten only when their room is needed. */
    private void requireRoom() {
        if (connection.branches.size() >= connection.wire.context().settings().maxLinks()) {
            connection.branches.stream()
                    .filter(branch -> branch.rollbackCode() != 0)
                    .forEach(XaBranch::abandon);
        }
        connection.branches.removeIf(XaBranch::isTaken);
        connection.requireRoom("open XA branches", connection.branches.size());
    }

    private void join(XaBranch.Key key) {
        requireRoom();
        XaBranch branch = branches.get(key);
        if (branch == null) {
            answerUnknown();
        } else {
            enter(branch);
        }
    }

    private void enter(XaBranch branch) {
        if (branch.join()) {
            connection.branches.add(branch);
            session.transactions.associate(branch);
            respond(XAResource.XA_OK, null);
        } else {
            respond(XAException.XAER_PROTO, "The branch is being completed");
        }
    }

    /** The client has reconnected within a branch, whose earlier work is lost. Its remaining work must not take effect either. */
    private void continueLost(XaBranch.Key key) {
        XaBranch lost = new XaBranch(key, branches);
        lost.join();
        lost.rollBack(XAException.XA_RBCOMMFAIL);
        session.transactions.associate(lost);
    }

    private void suspend() {
        boolean associated = session.transactions.branch() != null;
        session.transactions.associate(null);
        respond(associated ? XAResource.XA_OK : XAException.XAER_PROTO, "The session works in no branch");
    }

    private void end(XaBranch.Key key, boolean failed) {
        XaBranch branch = leave(key);
        if (branch == null) {
            answerUnknown();
            return;
        }
        if (failed) {
            branch.transaction()
                    .markRollbackOnly(new BrokerException(ErrorCode.NOT_STORED, "The branch is marked for rollback"));
        }
        respond(branch.rollbackCode(), "The branch has rolled back");
    }

    private void prepare(XaBranch.Key key) {
        XaBranch branch = take(key);
        if (branch == null) {
            return;
        }
        WorkUnit unit;
        try {
            unit = branch.transaction().unit();
        } catch (BrokerException e) {
            endFirstPhase(branch, e);
            return;
        }
        if (unit.isEmpty()) {
            respond(XAResource.XA_RDONLY, null);
        } else {
            decide(() -> connection.vpn().prepare(key.id(), unit), failure -> endFirstPhase(branch, failure));
        }
    }

    private void commit(SessionXACommitMessage request) {
        XaBranch.Key key = key(request.getXid());
        if (request.isOnePhase()) {
            XaBranch branch = take(key);
            if (branch != null) {
                connection.order.track(
                        session.transactions.submit(branch.transaction()),
                        0,
                        failure -> endFirstPhase(branch, failure));
            }
        } else if (branches.containsKey(key)) {
            respond(XAException.XAER_PROTO, "The branch is not prepared");
        } else {
            decide(() -> connection.vpn().commitPrepared(key.id()), this::answerDecision);
        }
    }

    /** Returns the branch for its prepare or one-phase commit, or answers why it cannot have one and returns null. */
    private @Nullable XaBranch take(XaBranch.Key key) {
        XaBranch branch = branches.get(key);
        if (branch == null) {
            answerUnknown();
        } else if (!branch.take()) {
            respond(XAException.XAER_PROTO, "A session still works in the branch");
        } else if (branch.rollbackCode() != 0) {
            respond(branch.rollbackCode(), "The branch has rolled back");
        } else {
            return branch;
        }
        return null;
    }

    private void endFirstPhase(XaBranch branch, @Nullable BrokerException failure) {
        if (failure == null) {
            branch.transaction().stored();
            respond(XAResource.XA_OK, null);
        } else {
            branch.transaction().rollBack().forEach(connection.order::track);
            // The client drops the text of an XA error.
            connection.wire.log(System.Logger.Level.INFO, "could not store an XA branch: " + CoreErrors.text(failure));
            int code =
                    failure.code() == ErrorCode.OUTCOME_UNKNOWN ? XAException.XAER_RMFAIL : XAException.XA_RBROLLBACK;
            connection.order.afterAll(() -> respond(code, CoreErrors.text(failure)));
        }
    }

    /** The client has emptied its buffers, whichever branch it rolls back. */
    private void rollback(XaBranch.Key key) {
        XaBranch branch = leave(key);
        if (branch != null) {
            session.consumers.cancelDeliveries(
                    false,
                    () -> branch.abandon().forEach(connection.order::track),
                    () -> respond(XAResource.XA_OK, null));
        } else {
            session.consumers.cancelDeliveries(
                    false,
                    () -> {},
                    () -> decide(() -> connection.vpn().rollbackPrepared(key.id()), this::answerDecision));
        }
    }

    /** Ends the session's work in a branch, if it has any. Returns the branch, or null if it is prepared or unknown. */
    private @Nullable XaBranch leave(XaBranch.Key key) {
        XaBranch branch = session.transactions.branch();
        if (branch == null || !branch.key().equals(key)) {
            return branches.get(key);
        }
        session.transactions.associate(null);
        return branch;
    }

    private Packet recover() {
        return new SessionXAGetInDoubtXidsResponseMessage(connection.vpn().preparedBranches().stream()
                .flatMap(stored -> xids.original(stored).stream())
                .toList());
    }

    private void decide(Supplier<CommitOutcome> call, Consumer<@Nullable BrokerException> then) {
        connection.order.runBlocking(
                call,
                outcome -> then.accept(CoreErrors.failure(outcome)),
                cause -> then.accept(new BrokerException(ErrorCode.OUTCOME_UNKNOWN, CoreErrors.text(cause), cause)));
    }

    private void answerDecision(@Nullable BrokerException failure) {
        if (failure == null) {
            respond(XAResource.XA_OK, null);
            return;
        }
        int code = switch (failure.code()) {
            case XA_UNKNOWN_BRANCH -> XAException.XAER_NOTA;
            case XA_HEURISTIC_COMMIT -> XAException.XA_HEURCOM;
            case XA_HEURISTIC_ROLLBACK -> XAException.XA_HEURRB;
            default -> XAException.XAER_RMFAIL;
        };
        respond(code, CoreErrors.text(failure));
    }

    private void answerUnknown() {
        respond(XAException.XAER_NOTA, "This user has no such branch");
    }

    /** @param text is sent only with an error */
    private void respond(int code, @Nullable String text) {
        boolean error = code != XAResource.XA_OK && code != XAResource.XA_RDONLY;
        session.write(new SessionXAResponseMessage_V2(-1, error, code, error ? text : null));
        connection.wire.allowTimeToRead();
    }
}
