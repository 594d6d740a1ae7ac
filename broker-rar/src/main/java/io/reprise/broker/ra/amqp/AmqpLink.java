package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.ra.amqp.message.Address;
import io.reprise.broker.ra.wire.WireConnection;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.LinkState;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.jspecify.annotations.Nullable;

/** The life cycle of a link: bind, open, stop, unbind. The last two may be called at any stage, and more than once. */
abstract class AmqpLink<L extends Link<L>> {
    /** The flow property that asks for messages within a transaction [AMQP 1.0 §4.4.3]. */
    private static final Symbol TRANSACTION_ID = Symbol.valueOf("txn-id");

    final AmqpConnection connection;
    final WireConnection wire;
    final L proton;
    private boolean stopped;
    private @Nullable Address dynamicNode;

    AmqpLink(AmqpConnection connection, L proton) {
        this.connection = connection;
        this.proton = proton;
        wire = connection.transport().wire();
    }

    /** Returns the id of its session. A connection would not do, because Spring shares one between senders and pollers. */
    final SenderId senderId() {
        return proton.getSession().getLinkedResource();
    }

    /** Finds or creates what the client asks for, or throws a {@link BrokerException}. Runs on a worker thread. */
    abstract void bind();

    /** Answers the attach. */
    abstract void open();

    /** Resumes the transfer after back-pressure from the socket or the engine. */
    abstract void resume();

    /** Ends the flow of messages. */
    void stop() {
        stopped = true;
    }

    /** Releases what {@link #bind} acquired. Runs on a worker thread. */
    void unbind() {
        if (dynamicNode != null) {
            connection.nodes().deleteTemporary(dynamicNode);
        }
    }

    /** Deletes durable state after the client has closed the link instead of detaching it. Runs on a worker thread. */
    void deleteTerminus() {}

    /** Creates a temporary queue or topic that lives as long as this link. */
    final Address createDynamicNode(Symbol @Nullable [] capabilities) {
        dynamicNode = connection.nodes().createTemporary(!Termini.isTopic(capabilities));
        return dynamicNode;
    }

    /** Handles a change of the link's credit or its session's window. */
    final void onFlow() {
        Flow flow = connection.transport().linkFlow();
        if (flow == null || !isActive()) {
            resume();
        } else if (proton.isSender()
                && flow.getProperties() != null
                && flow.getProperties().get(TRANSACTION_ID) != null) {
            fail(AmqpErrors.of(
                    ErrorCode.NOT_SUPPORTED,
                    "Transactional acquisition is not supported; put the outcomes in the transaction"));
        } else {
            resume();
            if (flow.getEcho() && isActive()) {
                EngineFilter.writeFlow(proton);
            }
        }
    }

    final boolean isActive() {
        return wire.isOpen() && canAnswer();
    }

    /** Whether outcomes may be written, as they are while the connection closes. */
    final boolean canAnswer() {
        return !stopped
                && wire.canAnswer()
                && proton.isLocallyOpen()
                && proton.getConnection().isRemotelyOpen()
                && proton.getEngine().isRunning();
    }

    final void fail(BrokerException cause) {
        if (AmqpErrors.endsConnection(cause.code())) {
            connection.unavailable(cause);
        } else {
            fail(AmqpErrors.of(cause));
        }
    }

    /** Closes the link with an error. An attach that is still unanswered gets no terminus [AMQP 1.0 §2.6.3]. */
    final void fail(ErrorCondition error) {
        stop();
        wire.runBlocking(this::unbind);
        if (proton.getState() == LinkState.IDLE) {
            proton.open();
        }
        proton.setCondition(error).close();
    }
}
