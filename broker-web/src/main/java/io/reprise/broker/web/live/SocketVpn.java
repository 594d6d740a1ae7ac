package io.reprise.broker.web.live;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.web.broker.BrokerSource;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The VPN of one WebSocket, with the client's access rules. It is looked up at each use, because it may stop and
 * restart. {@code id} identifies the WebSocket for display.
 */
record SocketVpn(BrokerSource source, String name, ClientIdentity client, String id) {

    /** Returns the VPN's origin: the prefix of its message ids, and so of the positions in frames. */
    long origin() {
        return source.broker().administration(name).vpn().origin();
    }

    FrameSource subscribe(FrameSource.Request request, Runnable ready) {
        return request.open(vpn().live(), client.username() + ", WebSocket " + id, ready);
    }

    /**
     * Publishes a message. Blocks only for back-pressure.
     *
     * @param onOutcome receives the outcome on a thread of {@code executor}, or immediately for a direct message
     * @throws io.reprise.broker.model.error.BrokerException if the message is not published
     */
    void publish(Message message, Executor executor, Consumer<CommitOutcome> onOutcome) {
        VpnSpi vpn = vpn();
        if (message.deliveryMode() == DeliveryMode.DIRECT) {
            vpn.live().publish(message);
            onOutcome.accept(new CommitOutcome.Admitted(1));
        } else {
            vpn.submit(WorkUnit.publishing(message)).whenSettled(executor, onOutcome);
        }
    }

    private VpnSpi vpn() {
        return source.broker().vpn(name, client);
    }
}
