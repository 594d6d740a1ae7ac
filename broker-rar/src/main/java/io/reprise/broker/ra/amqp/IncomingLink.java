package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireSettings;
import java.io.ByteArrayOutputStream;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.apache.qpid.protonj2.types.transport.ReceiverSettleMode;
import org.jspecify.annotations.Nullable;

/** A link on which the client sends: assembles transfers within the size limits and grants credit. */
abstract class IncomingLink extends AmqpLink<Receiver> {
    private final WireSettings settings;
    private @Nullable ByteArrayOutputStream partial;
    private @Nullable DeliveryState partialState;
    private int credit;
    private int unanswered;

    IncomingLink(AmqpConnection connection, Receiver proton) {
        super(connection, proton);
        settings = wire.context().settings();
        proton.deliveryReadHandler(this::onTransfer).creditStateUpdateHandler(updated -> onFlow());
    }

    /** Handles a complete message by calling {@link #answer}, now or later, or by throwing a {@link BrokerException}. */
    abstract void onMessage(IncomingDelivery transfer, byte[] encoded);

    @Override
    void open() {
        proton.setSource(proton.getRemoteSource())
                .setSenderSettleMode(proton.getRemoteSenderSettleMode())
                .setReceiverSettleMode(ReceiverSettleMode.FIRST)
                .setMaxMessageSize(UnsignedLong.valueOf(settings.maxMessageBytes()))
                .open();
        resume();
    }

    @Override
    final void resume() {
        int window = settings.maxUnconfirmed();
        int free = window - credit - unanswered;
        if (free > window / 4 && isActive() && connection.hasRoom()) {
            credit += free;
            proton.addCredit(free);
        }
    }

    @Override
    void stop() {
        super.stop();
        dropPartial();
    }

    private void onTransfer(IncomingDelivery transfer) {
        byte[] bytes = new byte[transfer.isAborted() ? 0 : transfer.available()];
        if (bytes.length > 0) {
            transfer.readBytes(bytes, 0, bytes.length);
        }
        if (credit == 0) {
            connection
                    .transport()
                    .disconnect(
                            CloseReason.PROTOCOL_ERROR,
                            new ErrorCondition(LinkError.TRANSFER_LIMIT_EXCEEDED, "Transfer without link credit"));
            return;
        }
        if (!transfer.isPartial() || transfer.isAborted()) {
            credit--;
        }
        if (!isActive()) {
            return;
        }
        if (transfer.isAborted()) {
            dropPartial();
            transfer.settle();
            resume();
        } else if (bytes.length + (partial == null ? 0 : partial.size()) > settings.maxMessageBytes()) {
            connection
                    .transport()
                    .disconnect(
                            CloseReason.LIMIT_EXCEEDED,
                            AmqpErrors.of(
                                    ErrorCode.MESSAGE_TOO_BIG,
                                    "A message exceeds " + settings.maxMessageBytes() + " bytes"));
        } else if (partial == null && !transfer.isPartial()) {
            complete(transfer, bytes);
        } else if (reserve(bytes.length)) {
            append(transfer, bytes);
        }
    }

    private void append(IncomingDelivery transfer, byte[] bytes) {
        if (partial == null) {
            partial = new ByteArrayOutputStream();
        }
        partial.writeBytes(bytes);
        partialState = transfer.getRemoteState();
        if (!transfer.isPartial()) {
            byte[] whole = partial.toByteArray();
            dropPartial();
            complete(transfer, whole);
        }
    }

    /** Whether a part of a message has been sent in this transaction. */
    final boolean hasPartial(Binary transactionId) {
        return partial != null
                && partialState instanceof TransactionalState state
                && transactionId.equals(state.getTxnId());
    }

    private void dropPartial() {
        if (partial != null) {
            wire.release(partial.size());
            partial = null;
        }
    }

    private void complete(IncomingDelivery transfer, byte[] encoded) {
        unanswered++;
        try {
            onMessage(transfer, encoded);
        } catch (BrokerException e) {
            reject(transfer, AmqpErrors.of(e));
        }
    }

    /** Takes bytes from the buffer budget, or disconnects and returns false. */
    final boolean reserve(long bytes) {
        boolean reserved = wire.reserve(bytes);
        if (!reserved) {
            wire.disconnectOverBudget();
        }
        return reserved;
    }

    /** An error closes the link if the transfer is presettled, or its source cannot take a rejection [AMQP 1.0 §4.3]. */
    final void reject(IncomingDelivery transfer, ErrorCondition error) {
        if ((transfer.isRemotelySettled() || !Termini.supportsRejection(proton.getRemoteSource())) && isActive()) {
            fail(error);
        } else {
            answer(transfer, new Rejected(error));
        }
    }

    final <S extends DeliveryState & org.apache.qpid.protonj2.types.messaging.Outcome> void answer(
            IncomingDelivery transfer, S outcome) {
        unanswered--;
        if (canAnswer()) {
            transfer.disposition(
                    transfer.getRemoteState() instanceof TransactionalState state
                            ? new TransactionalState()
                                    .setTxnId(state.getTxnId())
                                    .setOutcome(outcome)
                            : outcome,
                    true);
            resume();
        }
    }
}
