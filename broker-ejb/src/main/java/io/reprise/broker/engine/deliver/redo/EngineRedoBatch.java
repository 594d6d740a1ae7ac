package io.reprise.broker.engine.deliver.redo;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineFlow;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import org.jspecify.annotations.Nullable;

/**
 * Adds a recovery's next messages to one session's open transaction [LOG.md L51]. For each of them:
 *
 * <ol>
 *   <li>The {@link RecoveryGate} names the step that follows the batch's last one.
 *   <li>The session takes that message, or a guest session does if it is for another flow. The gate admits it only during that call.
 *   <li>The delivery notes where its sends begin, so that they can be compared with those of its original transaction.
 * </ol>
 *
 * <p>For example, order 7, payment 41 and order 8 were three transactions. A session of the order bean now takes order 7, its guest at the
 * payment bean takes payment 41, and it takes order 8 itself. One commit acknowledges all three. Any thread may ask as the gate does.
 */
final class EngineRedoBatch implements RedoBatch {

    private final RecoveryGate gate;
    private final EngineSession host;
    private volatile EngineDelivery last;
    private volatile @Nullable EngineSession taker;
    private int size = 1;

    EngineRedoBatch(RecoveryGate gate, EngineDelivery first) {
        this.gate = gate;
        this.host = first.session();
        this.last = first;
    }

    @Override
    public @Nullable Delivery extend(ConsumerFlow flow, int sentMessages) {
        RedoStep step = size < gate.batchSize()
                        && last.batchRole().isShareable()
                        && !host.flow().isFailing()
                ? nextStep()
                : null;
        if (step == null || !(FlowDecorator.unwrap(flow) instanceof EngineFlow own) || !isFor(step, own)) {
            return null;
        }
        EngineDelivery next = take(host.sessionAt(own));
        if (next == null) {
            return null;
        }
        if (!step.original.equals(next.original()) || next.mustRunAlone() || !next.joinBatch(last)) {
            next.release();
            return null;
        }
        next.sendsBefore(sentMessages);
        last = next;
        size++;
        return next;
    }

    /** A failing bean gets its messages singly, because they are its probes. */
    private boolean isFor(RedoStep step, EngineFlow flow) {
        return flow.dispatch().config().id() == step.original.endpointId()
                && gate.redoes(EndpointRedo.of(flow.dispatch()))
                && !flow.isFailing();
    }

    private @Nullable EngineDelivery take(EngineSession session) {
        gate.extending(this);
        taker = session;
        try {
            return session.takeNext(() -> true);
        } finally {
            taker = null;
        }
    }

    boolean isTakingWith(EngineSession session) {
        return taker == session;
    }

    /** Returns the step that a bean is working on; null once the transaction has begun to end. */
    @Nullable
    RedoStep openStep() {
        EngineDelivery current = last;
        return current.isPresented() && !current.isVoided()
                ? EndpointRedo.of(current.session().dispatch()).step(current.msgId())
                : null;
    }

    @Nullable
    RedoStep nextStep() {
        RedoStep open = openStep();
        return open == null ? null : gate.after(open.order());
    }
}
