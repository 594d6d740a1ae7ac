package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.amqp.message.AmqpDecoder;
import java.util.HashSet;
import java.util.Set;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transactions.TxnCapability;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;

/** Declares and discharges local transactions [AMQP 1.0 §4.2, §4.3]. Those left when it closes roll back. */
final class CoordinatorLink extends IncomingLink {
    private final Set<Binary> declared = new HashSet<>();

    CoordinatorLink(AmqpConnection connection, Receiver proton) {
        super(connection, proton);
    }

    @Override
    void bind() {
        Coordinator requested = proton.getRemoteTarget();
        if (Termini.has(requested.getCapabilities(), TxnCapability.DISTRIBUTED_TXN)
                && !Termini.has(requested.getCapabilities(), TxnCapability.LOCAL_TXN)) {
            throw noXa();
        }
    }

    @Override
    void open() {
        proton.setTarget(new Coordinator()
                .setCapabilities(
                        TxnCapability.LOCAL_TXN, TxnCapability.MULTI_TXNS_PER_SSN, TxnCapability.MULTI_SSNS_PER_TXN));
        super.open();
    }

    @Override
    void onMessage(IncomingDelivery transfer, byte[] encoded) {
        Object request = AmqpDecoder.bodyValue(encoded);
        if (request instanceof Declare declare) {
            declare(transfer, declare);
        } else if (request instanceof Discharge discharge) {
            discharge(transfer, discharge);
        } else {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "A coordinator accepts only declare and discharge");
        }
    }

    private void declare(IncomingDelivery transfer, Declare request) {
        if (request.getGlobalId() != null) {
            throw noXa();
        }
        int limit = wire.context().settings().maxLinks();
        if (connection.transactions().size() >= limit) {
            reject(
                    transfer,
                    new ErrorCondition(
                            AmqpError.RESOURCE_LIMIT_EXCEEDED,
                            "More than " + limit + " open transactions on one connection"));
            return;
        }
        Binary id = connection.newTransactionId();
        declared.add(id);
        connection.transactions().put(id, new LocalTransaction(connection));
        answer(transfer, new Declared().setTxnId(id));
    }

    private void discharge(IncomingDelivery transfer, Discharge request) {
        if (declared.contains(request.getTxnId()) && connection.hasPartialDelivery(request.getTxnId())) {
            fail(new ErrorCondition(
                    TransactionErrors.TRANSACTION_ROLLBACK, "Rolled back: a message of the transaction is incomplete"));
            return;
        }
        LocalTransaction transaction =
                declared.remove(request.getTxnId()) ? connection.transactions().remove(request.getTxnId()) : null;
        Runnable done = () -> answer(transfer, Accepted.getInstance());
        if (transaction == null) {
            reject(transfer, LocalTransaction.UNKNOWN_ID);
        } else if (request.getFail()) {
            transaction.rollback(done);
        } else {
            transaction.commit(done, error -> reject(transfer, error));
        }
    }

    @Override
    void stop() {
        super.stop();
        for (Binary id : declared) {
            LocalTransaction transaction = connection.transactions().remove(id);
            if (transaction != null) {
                transaction.rollback(() -> {});
            }
        }
    }

    private static BrokerException noXa() {
        return new BrokerException(ErrorCode.NOT_SUPPORTED, "XA transactions are not supported over AMQP");
    }
}
