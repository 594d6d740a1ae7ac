package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.ra.artemis.ArtemisMessage;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The move back. The VPN is disabled, and each batch is reserved, so nothing can take a message between its copy and its removal. */
record ToArtemis(DefaultVpn vpn, Batches batches) implements Direction {
    /** The batch of a copy that has failed is still reserved, and so counts as leaving. */
    private static final Set<MessageState> AT_REST =
            EnumSet.of(MessageState.FREE, MessageState.DELAYED, MessageState.HELD, MessageState.LEAVING);

    @Override
    public long remaining(Pairing pairing) {
        return pairing.repriseMsgs();
    }

    @Override
    public boolean needsTarget(Pairing pairing) {
        ArtemisQueue queue = pairing.queue();
        if (pairing.endpoint().isQueue() || pairing.backlog() == null) {
            return queue == null && pairing.repriseMsgs() > 0;
        }
        return queue == null || Counterparts.differ(backlog(pairing), queue, vpn.names());
    }

    @Override
    public void check(Pairing pairing) {
        ArtemisQueue queue = pairing.queue();
        if (queue != null && !queue.durable()) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Artemis would lose the messages at the reload. Declare the queue with durable=true");
        }
        if (needsTarget(pairing)) {
            if (pairing.artemisMsgs() > 0) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Artemis has messages for it under another topic or selector. Drain or remove those first");
            }
            queueName(pairing);
            Counterparts.address(backlog(pairing), queue, vpn.names());
            Counterparts.filter(backlog(pairing), queue);
        }
        Counterparts.requireKnownText(backlog(pairing));
    }

    @Override
    public void createTarget(Pairing pairing) {
        pairing.store()
                .create(
                        queueName(pairing),
                        Counterparts.address(backlog(pairing), pairing.queue(), vpn.names()),
                        Counterparts.filter(backlog(pairing), pairing.queue()));
    }

    private static String queueName(Pairing pairing) {
        return pairing.queue() == null ? Counterparts.queueName(backlog(pairing).endpoint()) : pairing.artemisName();
    }

    private static EndpointBacklog backlog(Pairing pairing) {
        return Objects.requireNonNull(pairing.backlog());
    }

    @Override
    public boolean moveBatch(Pairing pairing, Attempts attempts) {
        ArtemisQueue queue = Objects.requireNonNull(pairing.queue());
        EndpointMessages messages = vpn.messages(pairing.endpoint());
        List<MessageView> next = next(messages, attempts);
        Conversion conversion = new Conversion(vpn, batches.clock().millis());
        Map<Long, ArtemisMessage> batch = new LinkedHashMap<>();
        long bytes = 0;
        for (int i = 0; i < next.size() && bytes < Batches.MAX_BYTES; i++) {
            MessageView view = next.get(i);
            try {
                messages.content(view.msgId())
                        .ifPresentOrElse(
                                message -> batch.put(view.msgId(), conversion.toArtemis(view, message)),
                                () -> requireGone(view));
                bytes += view.sizeBytes();
            } catch (BrokerException e) {
                attempts.skip(view.msgId(), e);
            }
        }
        if (batch.isEmpty()) {
            return !next.isEmpty();
        }
        List<Long> ids = List.copyOf(batch.keySet());
        int reserved = vpn.transfers().reserve(pairing.endpoint(), ids);
        if (reserved > 0) {
            long origin = next.get(0).replicationGroupMsgId().origin();
            batches.toArtemis(
                    pairing.store(),
                    new DrainNote.Batch(
                            true,
                            queue.id(),
                            queue.name(),
                            pairing.endpoint(),
                            origin,
                            List.copyOf(ids.subList(0, reserved))),
                    List.copyOf(batch.values()).subList(0, reserved));
        }
        return reserved > 0;
    }

    /** Stops before a message in flight, which the later ones must not overtake. */
    private static List<MessageView> next(EndpointMessages messages, Attempts attempts) {
        return messages.after(0, attempts.batchSize() + attempts.skipped().size()).stream()
                .filter(view -> !attempts.skipped().contains(view.msgId()))
                .limit(attempts.batchSize())
                .takeWhile(view -> AT_REST.contains(view.state()))
                .toList();
    }

    /** A message without content has just expired, or else is held because it is damaged. */
    private static void requireGone(MessageView view) {
        if (view.state() == MessageState.HELD) {
            throw new BrokerException(ErrorCode.CORRUPT_BODY, "It is " + view.heldReason());
        }
    }

    @Override
    public String unavailableReason() {
        return "The messages are in flight, in a prepared transaction, or behind a replay that must be cancelled";
    }
}
