package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import java.lang.reflect.Method;
import org.apache.qpid.protonj2.engine.AMQPPerformativeEnvelopePool;
import org.apache.qpid.protonj2.engine.Engine;
import org.apache.qpid.protonj2.engine.EngineHandler;
import org.apache.qpid.protonj2.engine.EngineHandlerContext;
import org.apache.qpid.protonj2.engine.IncomingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.OutgoingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.impl.ProtonConstants;
import org.apache.qpid.protonj2.engine.impl.ProtonEngineConfiguration;
import org.apache.qpid.protonj2.engine.impl.ProtonLink;
import org.apache.qpid.protonj2.engine.impl.ProtonSession;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** Adjusts the behaviour of the protonj2 protocol engine at the level of decoded frames. */
final class EngineFilter implements EngineHandler {
    private static final Method WRITE_FLOW = find(ProtonSession.class, "writeFlow", ProtonLink.class);
    private static final Method APPLY_FRAME_SIZE =
            find(ProtonEngineConfiguration.class, "recomputeEffectiveFrameSizeLimits");

    private final AmqpTransport transport;
    private final AMQPPerformativeEnvelopePool<IncomingAMQPEnvelope> envelopes =
            AMQPPerformativeEnvelopePool.incomingEnvelopePool(1);

    private boolean opened;
    private @Nullable Flow linkFlow;

    private EngineFilter(AmqpTransport transport) {
        this.transport = transport;
    }

    /** Adds the filter as the second handler. Incoming frames pass from the last handler to the first, which consumes them. */
    static EngineFilter install(Engine engine, AmqpTransport transport) {
        EngineFilter filter = new EngineFilter(transport);
        EngineHandler performatives = engine.pipeline().first();
        engine.pipeline()
                .removeFirst()
                .addFirst("filter", filter)
                .addFirst(ProtonConstants.AMQP_PERFORMATIVE_HANDLER, performatives);
        return filter;
    }

    /** protonj2 shows a link's handler neither {@code echo} nor the properties of the frame that it is handling. */
    @Nullable
    Flow linkFlow() {
        return linkFlow;
    }

    /** Sends a link's flow state, for which protonj2 has no public method. */
    static void writeFlow(Link<?> link) {
        try {
            WRITE_FLOW.invoke(link.getSession(), link);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot send the flow state of link '" + link.getName() + "'", e);
        }
    }

    /** protonj2 does not apply this setting by itself, and its 512 bytes are too few for a token. */
    static void setSaslFrameSize(Engine engine, int maxBytes) {
        engine.saslDriver().setMaxFrameSize(maxBytes);
        try {
            APPLY_FRAME_SIZE.invoke(engine.configuration());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot set the size of SASL frames", e);
        }
    }

    private static Method find(Class<?> type, String name, Class<?>... parameters) {
        try {
            Method method = type.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("This version of protonj2 is not supported", e);
        }
    }

    @Override
    public void handleRead(EngineHandlerContext context, IncomingAMQPEnvelope frame) {
        if (!(frame.getBody() instanceof Disposition)) {
            transport.flushAcceptances();
        }
        opened |= frame.getBody() instanceof Open;
        if (!opened && frame.getBody() != null) {
            transport.disconnect(
                    CloseReason.PROTOCOL_ERROR,
                    new ErrorCondition(AmqpError.ILLEGAL_STATE, "The first frame must be an open"));
            return;
        }
        if (resumesLink(frame.getBody())) {
            transport.disconnect(
                    CloseReason.PROTOCOL_ERROR,
                    AmqpErrors.of(ErrorCode.NOT_SUPPORTED, "Link resumption is not supported"));
            return;
        }
        if (frame.getBody() instanceof Flow flow && flow.hasHandle()) {
            // When the session window reopens, protonj2 wakes all links only if the flow frame has no link handle.
            context.fireRead(envelopes.take(flow.copy().clearHandle().setEcho(false), frame.getChannel(), null));
            // protonj2 keeps the credit in an int.
            linkFlow = flow.setLinkCredit(Math.min(flow.getLinkCredit(), Integer.MAX_VALUE));
        }
        context.fireRead(frame);
        linkFlow = null;
    }

    /** Whether the frame asks to resume a link, which protonj2 would silently ignore [AMQP 1.0 §2.6.13]. */
    private static boolean resumesLink(@Nullable Performative performative) {
        if (performative instanceof Attach attach) {
            return attach.getUnsettled() != null && !attach.getUnsettled().isEmpty();
        }
        return performative instanceof Transfer transfer && transfer.getResume();
    }

    /** protonj2 sends a close frame itself only when it rejects a frame. Replaces that with the broker's usual, logged disconnect. */
    @Override
    public void handleWrite(EngineHandlerContext context, OutgoingAMQPEnvelope frame) {
        if (frame.getBody() instanceof Close close) {
            transport
                    .wire()
                    .disconnect(
                            CloseReason.PROTOCOL_ERROR,
                            "Invalid frame: " + close.getError().getDescription());
        } else if (frame.getBody() instanceof End end && end.getError() != null) {
            // protonj2 ends only the session for a handle in use, which must close the connection [AMQP 1.0 §2.7.3].
            transport.disconnect(CloseReason.PROTOCOL_ERROR, end.getError());
        } else {
            if (frame.getBody() instanceof Flow flow && flow.getLinkCredit() > Integer.MAX_VALUE) {
                flow.setLinkCredit(0); // Negative: the client withdrew credit that transfers on their way had used.
            }
            context.fireWrite(frame);
        }
    }
}
