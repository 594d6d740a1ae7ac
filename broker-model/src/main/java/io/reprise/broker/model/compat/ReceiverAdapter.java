package io.reprise.broker.model.compat;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.consumer.Settler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@link Receiver} API of earlier versions on top of the consumer SPI.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
public class ReceiverAdapter implements Receiver {

    private final CreditReceiver receiver;
    private final DeliveryHandler handler;

    ReceiverAdapter(CreditReceiver receiver, DeliveryHandler handler) {
        this.receiver = receiver;
        this.handler = handler;
    }

    /** Implements {@link Receiver#of}. */
    public static Receiver of(
            Settler vpn, Flow flow, DeliverySession session, Executor executor, DeliveryHandler handler) {
        return new ReceiverAdapter(
                CreditReceiver.of(
                        new ApplicationSettler(vpn),
                        new ApplicationFlow(flow),
                        ApplicationSession.of(session),
                        executor,
                        new ApplicationHandler(handler),
                        new WaitPolicy(handler::linger, handler::isOverdue, () -> false, OptionalLong::empty)),
                handler);
    }

    @Override
    public int credit() {
        return receiver.credit();
    }

    @Override
    public void addCredit(int messages) {
        receiver.addCredit(messages);
    }

    @Override
    public void requestOne() {
        receiver.requestOne();
    }

    @Override
    public int revokeCredit() {
        return receiver.revokeCredit();
    }

    @Override
    public void drain() {
        receiver.drain(handler::onDrained);
    }

    @Override
    public boolean present(long token) {
        return receiver.present(token);
    }

    @Override
    public boolean beginBatch(long token) {
        return receiver.beginBatch(token);
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        return receiver.extendBatch(previous);
    }

    @Override
    public PendingOutcome settle(long token, Outcome outcome) {
        return receiver.settle(token, outcome);
    }

    @Override
    public void close() {
        receiver.close();
    }

    private record ApplicationSettler(Settler vpn) implements DeliverySettler {

        @Override
        public PendingOutcome submit(WorkUnit unit) {
            return vpn.submit(unit);
        }

        @Override
        public PendingOutcome fail(Delivery delivery) {
            return vpn.fail(delivery);
        }

        @Override
        public PendingOutcome reject(Delivery delivery) {
            return vpn.reject(delivery);
        }
    }
}
