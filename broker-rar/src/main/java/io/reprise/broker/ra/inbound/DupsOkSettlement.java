package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges non-transacted deliveries in batches. A batch is sent when it is full, when it is older than 100 ms, or
 * when the session becomes idle. Messages whose acknowledgement is lost are redelivered. One batch is being committed
 * while the next is collected.
 */
final class DupsOkSettlement implements Settlement {
    private static final Logger LOG = SafeLogger.of(DupsOkSettlement.class);
    private static final int MAX_BATCH = 256;
    private static final long MAX_AGE_NANOS = Duration.ofMillis(100).toNanos();

    private final CreditReceiver receiver;
    private final VpnAccess access;
    private final LongSupplier nanoTime;
    private WorkUnit gathered = new WorkUnit();
    private long gatheredSinceNanos;
    private @Nullable WorkUnit underWay;
    private @Nullable PendingOutcome outcome;

    DupsOkSettlement(CreditReceiver receiver, VpnAccess access, LongSupplier nanoTime) {
        this.receiver = receiver;
        this.access = access;
        this.nanoTime = nanoTime;
    }

    /** Sends an overdue batch first, because the listener may take a long time. */
    @Override
    public void begin(Delivery delivery) {
        if (!gathered.isEmpty() && nanoTime.getAsLong() - gatheredSinceNanos > MAX_AGE_NANOS) {
            flush();
        }
    }

    @Override
    public Ending end(Delivery delivery, Attempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return Ending.REFUSED;
        }
        if (attempt.failure() != null) {
            receiver.settle(delivery.token(), Outcome.FAIL);
            return Ending.FAILED;
        }
        gather(delivery);
        return Ending.DONE;
    }

    @Override
    public void idle() {
        flush();
        awaitBatch();
    }

    @Override
    public void close() {
        idle();
    }

    private void gather(Delivery delivery) {
        if (gathered.isEmpty()) {
            gatheredSinceNanos = nanoTime.getAsLong();
        }
        gathered.acknowledge(delivery);
        if (gathered.acknowledgements().size() >= MAX_BATCH) {
            flush();
        }
    }

    private void flush() {
        awaitBatch();
        if (gathered.isEmpty()) {
            return;
        }
        WorkUnit batch = gathered;
        gathered = new WorkUnit();
        try {
            outcome = access.vpn().submit(batch);
            underWay = batch;
        } catch (BrokerException e) {
            comesAgain(batch, e);
        }
    }

    private void awaitBatch() {
        PendingOutcome pending = outcome;
        WorkUnit batch = underWay;
        outcome = null;
        underWay = null;
        if (pending != null && batch != null) {
            CommitOutcome settled = pending.await();
            if (!(settled instanceof CommitOutcome.Stored)) {
                comesAgain(batch, settled);
            }
        }
    }

    private void comesAgain(WorkUnit batch, Object why) {
        LOG.log(
                Level.WARNING,
                batch.acknowledgements().size() + " messages were not acknowledged and will be redelivered: " + why);
        batch.acknowledgements().forEach(delivery -> receiver.settle(delivery.token(), Outcome.FAIL));
    }
}
