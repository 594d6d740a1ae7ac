package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An application's own {@link DeliverySession} as a session of the consumer SPI, so that a receiver can drive it.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
record ApplicationSession(DeliverySession session) implements ConsumerSession {

    static ConsumerSession of(DeliverySession session) {
        return session instanceof SessionAdapter adapter ? adapter.session() : new ApplicationSession(session);
    }

    @Override
    public @Nullable Delivery take(Duration timeout) {
        return session.take(timeout);
    }

    @Override
    public @Nullable Delivery takeNow(BooleanSupplier timedOut) {
        return session.takeNow(timedOut);
    }

    @Override
    public boolean joinBatch(Delivery taken, Delivery previous) {
        return false;
    }

    @Override
    public void apply(Delivery delivery, DeliveryAction action) {
        switch (action) {
            case RELEASE -> session.giveBack(delivery);
            case FAIL -> session.release(delivery);
            default -> throw new IllegalArgumentException("A DeliverySession cannot apply " + action);
        }
    }

    @Override
    public boolean requestReadAhead() {
        return session.takeAhead();
    }

    @Override
    public boolean present(Delivery taken) {
        return session.present(taken);
    }

    @Override
    public List<Delivery> presentAll(List<Delivery> taken) {
        return taken.stream().filter(this::present).toList();
    }

    @Override
    public boolean beginBatch(Delivery taken) {
        return session.beginBatch(taken);
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        return session.extendBatch(previous);
    }

    @Override
    public @Nullable Delivery find(long token) {
        return session.find(token);
    }

    @Override
    public void whenAvailable(Runnable wakeUp) {
        session.whenAvailable(wakeUp);
    }

    @Override
    public void cancelWait() {
        session.cancelWait();
    }

    /** The public API has no such call, and only beans need it. */
    @Override
    public void releasePrefetched() {}

    @Override
    public void whenClosed(Runnable callback) {
        session.whenClosed(callback);
    }

    @Override
    public void close() {
        session.close();
    }
}
