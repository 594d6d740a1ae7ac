package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.xa.VpnAccess;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges non-transacted deliveries in batches. A batch is sent when it is full, when it is older than 100 ms, or
 * when the session becomes idle. Messages whose acknowledgement is lost are redelivered. One batch is being committed
 * while the next is collected. That one is sent before the session waits for the first, so two batches can share a commit.
 */
public final class DupsOkSettlement implements Settlement {
    private static final int MAX_BATCH = 256;
    private static final long MAX_AGE_NANOS = Duration.ofMillis(100).toNanos();

    private final CreditReceiver receiver;
    private final VpnAccess access;
    private final LongSupplier nanoTime;
    private WorkUnit currentBatch = new WorkUnit();
    private long batchStartNanos;
    private @Nullable Submitted submitted;

    private record Submitted(WorkUnit batch, PendingOutcome outcome) {}

    public DupsOkSettlement(CreditReceiver receiver, VpnAccess access, LongSupplier nanoTime) {
        this.receiver = receiver;
        this.access = access;
        this.nanoTime = nanoTime;
    }

    /** Sends an overdue batch first, because the listener may take a long time. */
    @Override
    public void begin(Delivery delivery) {
        if (!currentBatch.isEmpty() && nanoTime.getAsLong() - batchStartNanos > MAX_AGE_NANOS) {
            flush();
        }
    }

    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        if (attempt.failure() != null) {
            return attempt.settleFailure(receiver, delivery);
        }
        addToBatch(delivery);
        return DeliveryOutcome.DONE;
    }

    @Override
    public void idle() {
        flush();
        await(submitted);
        submitted = null;
    }

    @Override
    public void close() {
        idle();
    }

    private void addToBatch(Delivery delivery) {
        if (currentBatch.isEmpty()) {
            batchStartNanos = nanoTime.getAsLong();
        }
        currentBatch.acknowledge(delivery);
        if (currentBatch.acknowledgements().size() >= MAX_BATCH) {
            flush();
        }
    }

    private void flush() {
        Submitted earlier = submitted;
        submitted = currentBatch.isEmpty() ? null : submitBatch();
        await(earlier);
    }

    private @Nullable Submitted submitBatch() {
        WorkUnit batch = currentBatch;
        currentBatch = new WorkUnit();
        try {
            return new Submitted(batch, access.vpn().submit(batch));
        } catch (BrokerException e) {
            BeanFailures.failUnacknowledged(receiver, batch.acknowledgements(), e);
            return null;
        }
    }

    private void await(@Nullable Submitted pending) {
        if (pending != null) {
            try {
                pending.outcome().await().orThrow();
            } catch (BrokerException e) {
                BeanFailures.failUnacknowledged(receiver, pending.batch().acknowledgements(), e);
            }
        }
    }
}
