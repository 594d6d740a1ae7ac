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

    /** Frames are read from the last handler to the first, which consumes them, so the filter goes second. */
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
            // The engine wakes all links of a reopened session window only for a flow without a handle.
            context.fireRead(envelopes.take(flow.copy().clearHandle().setEcho(false), frame.getChannel(), null));
        }
        context.fireRead(frame);
    }

    /** The engine would silently ignore these fields [AMQP 1.0 §2.6.13]. */
    private static boolean resumesLink(@Nullable Performative performative) {
        if (performative instanceof Attach attach) {
            return attach.getUnsettled() != null && !attach.getUnsettled().isEmpty();
        }
        return performative instanceof Transfer transfer && transfer.getResume();
    }

    /** The engine closes on its own only when it rejects a frame. That close is logged and sent like any other. */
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
