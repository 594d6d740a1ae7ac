package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** The sends and acceptances of one AMQP transaction, committed as one {@link WorkUnit}. */
final class LocalTransaction {
    static final ErrorCondition UNKNOWN_ID =
            new ErrorCondition(TransactionErrors.UNKNOWN_ID, "The transaction is not declared on this connection");

    private final AmqpConnection connection;
    private final WorkUnit unit = new WorkUnit().transacted();
    private final List<Consumer<Boolean>> completions = new ArrayList<>();
    private CommitOutcome.@Nullable Rejected refusal;
    private long reservedBytes;

    LocalTransaction(AmqpConnection connection) {
        this.connection = connection;
    }

    /** Adds a message and takes over its reserved bytes. A refused one also fails the commit: clients do not await transacted sends. */
    void publish(Supplier<Message> decoder, long bytes) {
        reservedBytes += bytes;
        try {
            Message message = decoder.get();
            if (!message.deliveryMode().isGuaranteed()) {
                throw new BrokerException(
                        ErrorCode.DIRECT_IN_TRANSACTION, "A direct message cannot be sent in a transaction");
            }
            // In a cluster, checking the publish permission could block the event loop. The commit checks it anyway.
            boolean clustered = connection
                    .transport()
                    .wire()
                    .context()
                    .broker()
                    .coordination()
                    .isPresent();
            boolean leftToCommit = clustered || message.topic().isTemporaryDestination();
            unit.publish(leftToCommit ? message : connection.vpn().requirePublish(message));
        } catch (BrokerException e) {
            refusal = new CommitOutcome.Rejected(e.code(), String.valueOf(e.getMessage()));
            throw e;
        }
    }

    void acknowledge(Delivery delivery) {
        unit.acknowledge(delivery);
    }

    /** Registers the action that settles a delivery once it is known whether the transaction committed. */
    void onCompletion(Consumer<Boolean> action) {
        reservedBytes += connection.transport().wire().reserveEnlisted();
        completions.add(action);
    }

    /** Commits, or rolls back and reports why. */
    void commit(Runnable committed, Consumer<ErrorCondition> rolledBack) {
        connection.commits().track(submit(), reservedBytes, outcome -> {
            if (outcome instanceof CommitOutcome.Rejected rejected) {
                // Use the broker's error condition: Qpid JMS would report amqp:transaction:rollback as "in doubt".
                rollback(() -> rolledBack.accept(AmqpErrors.of(rejected.code(), "Rolled back: " + rejected.text())));
            } else {
                complete(true);
                committed.run();
            }
        });
    }

    private PendingOutcome submit() {
        if (refusal != null) {
            return PendingOutcome.of(refusal);
        }
        return unit.isEmpty()
                ? PendingOutcome.of(new CommitOutcome.Stored(0, 0))
                : connection.publisher().submit(unit);
    }

    /** Rolls back, and calls {@code done} once the accepted messages are requeued, so that they are redelivered before newer ones. */
    void rollback(Runnable done) {
        complete(false);
        connection.commits().afterAll(done);
    }

    private void complete(boolean committed) {
        connection.transport().wire().release(reservedBytes);
        completions.forEach(action -> action.accept(committed));
    }
}
