package io.reprise.broker.ra.core;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.wire.CloseReason;
import java.util.Set;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.jspecify.annotations.Nullable;

/**
 * Warns of one connection's persistent sends for which the client does not wait. A broken connection loses those on their way. Artemis can
 * hide that by reattaching the session, but the request to do so carries no credentials. Event loop only.
 */
final class UnawaitedSends {
    private static final System.Logger LOG = SafeLogger.of(UnawaitedSends.class);
    private static final int MAX_WARNED_CLIENTS = 1000;

    private final ClientIdentity client;
    private final Set<ClientIdentity> warned;
    private long count;
    private @Nullable String lastMessageId;

    /** @param warned the clients that this server has warned of; thread-safe */
    UnawaitedSends(ClientIdentity client, Set<ClientIdentity> warned) {
        this.client = client;
        this.warned = warned;
    }

    /** Called for each persistent send outside a transaction. A call that blocks has a negative correlation id. */
    void received(Packet request, Message message) {
        if (request.isRequiresResponse() && request.getCorrelationID() < 0) {
            return;
        }
        lastMessageId = message.messageId();
        if (count++ == 0 && isFirstWarning()) {
            warn(
                    "sends persistent messages without waiting for the broker. If its connection breaks, those on their way are lost");
        }
    }

    private boolean isFirstWarning() {
        if (warned.size() >= MAX_WARNED_CLIENTS) {
            warned.clear();
        }
        return warned.add(client);
    }

    void connectionEnded(CloseReason reason) {
        if (count > 0 && reason != CloseReason.CLIENT_CLOSED) {
            warn("may have lost persistent messages when its connection ended (" + reason.slug()
                    + "). The broker received " + count + " for which it did not wait, the last with the id "
                    + lastMessageId);
        }
    }

    private void warn(String event) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Core client '" + client.username() + "' at " + client.address() + " " + event
                        + ". Sessions are not reattached, whatever reconnectAttempts and confirmationWindowSize say. Use blockOnDurableSend=true, a transaction, or a CompletionListener that resends");
    }
}
