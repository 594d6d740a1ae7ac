package io.reprise.broker.ra.live;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.Receive;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One session of a live subscriber (a topic subscriber without a queue). Used by one thread at a time, but any thread may release. */
final class LiveSession implements ConsumerSession {
    private final LiveFlow flow;
    private @Nullable DueSends due;

    /** The flow's signal count before the last take. */
    private long lastSignalCount;

    /** Only the latest delivery can be found by its token, to pass it on or release it. Earlier ones count as consumed. */
    private volatile @Nullable Delivery latest;

    /** A bean waits in {@link #take} only to keep its thread. */
    private boolean isBean;

    LiveSession(LiveFlow flow) {
        this.flow = flow;
    }

    @Override
    public @Nullable Delivery takeNow(Receive receive) {
        Delivery taken = takeNext();
        if (receive.isPush()) {
            return taken;
        }
        due = DueSends.of(receive, due);
        if (taken != null || !receive.kind().mayReturnEmpty()) {
            return taken;
        }
        flow.awaitSends(due);
        return takeNext();
    }

    private @Nullable Delivery takeNext() {
        lastSignalCount = flow.signalCount();
        Delivery taken = flow.take();
        if (taken != null) {
            latest = taken;
        }
        return taken;
    }

    @Override
    public @Nullable Delivery take(Duration timeout) {
        Receive receive = isBean ? Receive.PUSH : Receive.timed();
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            Delivery delivery = takeNow(receive.waiting());
            long leftNanos = deadlineNanos - System.nanoTime();
            if (delivery != null || flow.isFinished() || Thread.currentThread().isInterrupted()) {
                return delivery;
            }
            if (leftNanos <= 0) {
                return isBean ? null : takeNow(receive);
            }
            flow.await(lastSignalCount, Duration.ofNanos(leftNanos));
        }
    }

    @Override
    public boolean present(Delivery taken) {
        flow.markPresented((LiveDelivery) taken);
        return true;
    }

    @Override
    public void whenAvailable(Runnable wakeUp) {
        flow.whenSignalled(lastSignalCount, wakeUp);
    }

    /** Wake-ups go to all sessions of the flow, so there is none to pass on. */
    @Override
    public void cancelWait() {}

    @Override
    public void releasePrefetched() {}

    @Override
    public boolean requestReadAhead() {
        isBean = true;
        return false;
    }

    @Override
    public List<Delivery> presentAll(List<Delivery> taken) {
        return taken.stream().filter(this::present).toList();
    }

    @Override
    public boolean beginBatch(Delivery taken) {
        return present(taken);
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        return null;
    }

    @Override
    public boolean joinBatch(Delivery taken, Delivery previous) {
        return false;
    }

    /** A live message is never redelivered, so only a release has an effect. */
    @Override
    public void apply(Delivery delivery, DeliveryAction action) {
        if (action == DeliveryAction.RELEASE) {
            flow.release((LiveDelivery) delivery);
        }
    }

    @Override
    public void whenClosed(Runnable callback) {
        flow.whenFinished(callback);
    }

    @Override
    public @Nullable Delivery find(long token) {
        Delivery last = latest;
        return last != null && last.token() == token ? last : null;
    }

    @Override
    public void close() {}
}
