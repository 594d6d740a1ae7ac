package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@link DeliverySession} API of earlier versions on top of {@link ConsumerSession}. {@code release}
 * counts as a failed delivery attempt; {@code giveBack} does not.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
record SessionAdapter(ConsumerSession session) implements DeliverySession {

    @Override
    public @Nullable Delivery receive(Duration timeout) {
        return new SynchronousReceiver(session).receive(timeout);
    }

    @Override
    public @Nullable Delivery receiveNow() {
        return new SynchronousReceiver(session).receiveNow();
    }

    @Override
    public @Nullable Delivery take(Duration timeout) {
        return session.take(timeout);
    }

    @Override
    public @Nullable Delivery takeNow() {
        return session.takeNow(ConsumerSession.NO_TIME_OUT);
    }

    @Override
    public @Nullable Delivery takeNow(BooleanSupplier timedOut) {
        return session.takeNow(
                Receive.startOf(timedOut).isPresent()
                        ? timedOut
                        : new Receive(System.nanoTime(), (ConsumerSession.LastTake) timedOut::getAsBoolean));
    }

    @Override
    public void release(Delivery delivery) {
        session.apply(delivery, DeliveryAction.FAIL);
    }

    @Override
    public void giveBack(Delivery delivery) {
        session.apply(delivery, DeliveryAction.RELEASE);
    }

    @Override
    public boolean takeAhead() {
        return session.requestReadAhead();
    }

    @Override
    public boolean present(Delivery taken) {
        return session.present(taken);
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

    @Override
    public void whenClosed(Runnable callback) {
        session.whenClosed(callback);
    }

    @Override
    public void close() {
        session.close();
    }
}
