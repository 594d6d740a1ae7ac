package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sends and acknowledgements of a local transaction or an XA branch, which commit as one {@link WorkUnit}. Thread-safe, because
 * several connections may work in one branch.
 */
final class Transaction {
    private final Map<WireConnection, Long> reservedBytes = new HashMap<>(2);
    private final List<Supplier<PendingOutcome>> failures = new ArrayList<>();
    private WorkUnit unit = new WorkUnit();
    private @Nullable BrokerException refusal;
    private boolean ended;

    /** Adds a message, and takes over the bytes that the connection has reserved for it. */
    synchronized void publish(Message message, WireConnection wire, long bytes) {
        reservedBytes.merge(wire, bytes, Long::sum);
        unit.transacted().publish(message);
        if (ended) {
            rollBack();
        }
    }

    /** Adds an acknowledgement, and takes over the bytes that the connection has reserved for it. */
    synchronized void acknowledge(NetworkReceiver receiver, long token, WireConnection wire, long bytes) {
        reservedBytes.merge(wire, bytes, Long::sum);
        Delivery delivery = receiver.apply(token, DeliveryAction.ENLIST);
        if (delivery != null) {
            unit.acknowledge(delivery);
            failures.add(() -> receiver.settle(token, Outcome.FAIL));
        }
        if (ended) {
            rollBack();
        }
    }

    synchronized boolean isEmpty() {
        return unit.isEmpty();
    }

    /** Makes the commit fail, because the client does not wait for the outcome of work in a transaction. */
    synchronized void markRollbackOnly(BrokerException cause) {
        if (refusal == null) {
            refusal = cause;
        }
    }

    /** Returns the work to commit or prepare, or throws the reason why the transaction must roll back. */
    synchronized WorkUnit unit() {
        if (refusal != null) {
            throw refusal;
        }
        return unit;
    }

    /** Frees the work after the engine has stored or prepared it. */
    synchronized void stored() {
        failures.clear();
        unit = new WorkUnit();
        reservedBytes.forEach(WireConnection::release);
        reservedBytes.clear();
    }

    /** Counts an attempt for each acknowledged message, also for work that is added later. Has no effect on work that was stored. */
    synchronized List<PendingOutcome> rollBack() {
        ended = true;
        markRollbackOnly(new BrokerException(ErrorCode.NOT_STORED, "The transaction was rolled back"));
        unit.discardUploads();
        List<PendingOutcome> returns = failures.stream().map(Supplier::get).toList();
        stored();
        return returns;
    }
}
