package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.amqp.message.Address;
import io.reprise.broker.ra.amqp.message.AmqpDecoder;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.jspecify.annotations.Nullable;

/** Publishes a client's messages to the link's target or, without one, to the address in each message. */
final class ProducerLink extends IncomingLink {
    /** An estimate of the heap that a decoded message needs beyond its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    private final Target target;
    private @Nullable TopicName topic;

    ProducerLink(AmqpConnection connection, Receiver proton) {
        super(connection, proton);
        Target requested = proton.getRemoteTarget();
        target = requested == null ? new Target() : requested.copy();
    }

    @Override
    void bind() {
        if (target.isDynamic()) {
            Address node = createDynamicNode(target.getCapabilities());
            target.setAddress(node.text()).setDynamicNodeProperties(Termini.DYNAMIC_NODE);
            topic = node.topic();
        } else if (target.getAddress() != null && !target.getAddress().isEmpty()) {
            topic = connection
                    .nodes()
                    .requireTarget(Address.parse(target.getAddress(), Termini.isTopic(target.getCapabilities())));
        } else {
            // The messages name their queues, and a transfer cannot block to create one that was just declared.
            connection.nodes().applyDeclarations();
        }
    }

    @Override
    void open() {
        proton.setTarget(target);
        super.open();
    }

    @Override
    void onMessage(IncomingDelivery transfer, byte[] encoded) {
        wire.messageReceived();
        long bytes = (long) encoded.length + OVERHEAD_BYTES;
        if (!(transfer.getRemoteState() instanceof TransactionalState state)) {
            publish(transfer, decode(transfer, encoded), bytes);
            return;
        }
        LocalTransaction transaction = connection.transactions().get(state.getTxnId());
        if (transaction == null) {
            reject(transfer, LocalTransaction.UNKNOWN_ID);
        } else if (reserve(bytes)) {
            transaction.publish(() -> decode(transfer, encoded), bytes);
            answer(transfer, Accepted.getInstance());
        }
    }

    private Message decode(IncomingDelivery transfer, byte[] encoded) {
        if (transfer.getMessageFormat() != 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED,
                    "message-format",
                    Integer.toUnsignedString(transfer.getMessageFormat()),
                    "0");
        }
        return AmqpDecoder.decode(
                encoded,
                topic,
                connection.nodes().origin(),
                wire.context().clock().millis());
    }

    private void publish(IncomingDelivery transfer, Message message, long bytes) {
        if (!reserve(bytes)) {
            return;
        }
        PendingOutcome commit = message.deliveryMode().isGuaranteed()
                ? connection.publisher().submit(WorkUnit.sending(message, senderId()))
                : connection.publisher().publishDirect(message);
        connection.commits().track(commit, bytes, outcome -> {
            wire.release(bytes);
            if (outcome instanceof CommitOutcome.Rejected rejected) {
                reject(transfer, AmqpErrors.of(rejected.code(), rejected.text()));
            } else {
                answer(transfer, Accepted.getInstance());
            }
        });
    }
}
