package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import org.apache.qpid.protonj2.engine.AMQPPerformativeEnvelopePool;
import org.apache.qpid.protonj2.engine.Engine;
import org.apache.qpid.protonj2.engine.EngineHandler;
import org.apache.qpid.protonj2.engine.EngineHandlerContext;
import org.apache.qpid.protonj2.engine.IncomingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.OutgoingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.impl.ProtonConstants;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** Adjusts the behaviour of the protonj2 protocol engine at the level of decoded frames. */
final class EngineFilter implements EngineHandler {
    private final AmqpTransport transport;
    private final AMQPPerformativeEnvelopePool<IncomingAMQPEnvelope> envelopes =
            AMQPPerformativeEnvelopePool.incomingEnvelopePool(1);

    private EngineFilter(AmqpTransport transport) {
        this.transport = transport;
    }

    /** Adds the filter as the second handler. Incoming frames pass from the last handler to the first, which consumes them. */
    static void install(Engine engine, AmqpTransport transport) {
        EngineHandler performatives = engine.pipeline().first();
        engine.pipeline()
                .removeFirst()
                .addFirst("filter", new EngineFilter(transport))
                .addFirst(ProtonConstants.AMQP_PERFORMATIVE_HANDLER, performatives);
    }

    @Override
    public void handleRead(EngineHandlerContext context, IncomingAMQPEnvelope frame) {
        if (resumesLink(frame.getBody())) {
            transport.disconnect(
                    CloseReason.PROTOCOL_ERROR,
                    AmqpErrors.of(ErrorCode.NOT_SUPPORTED, "Link resumption is not supported"));
            return;
        }
        if (frame.getBody() instanceof Flow flow && flow.hasHandle()) {
            // When the session window reopens, protonj2 wakes all links only if the flow frame has no link handle.
            context.fireRead(envelopes.take(flow.copy().clearHandle().setEcho(false), frame.getChannel(), null));
        }
        context.fireRead(frame);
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
        } else {
            context.fireWrite(frame);
        }
    }
}
