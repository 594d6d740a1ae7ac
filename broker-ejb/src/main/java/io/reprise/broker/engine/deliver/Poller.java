package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.consumer.ConsumerSession;
import org.jspecify.annotations.Nullable;

/**
 * Who polls, as far as the broker can tell which polls belong to one program. {@link PollBudgets} makes its groups from this.
 *
 * @param source the same for consumers that get the same messages
 * @param client the same for consumers that one program may poll in turn: their thread, connection or session
 * @param peers the same for all clients that might be one program; null if its program is known to be one client
 * @param connectionName the client name of a remote connection; empty for other clients
 */
public record Poller(Object source, Object client, @Nullable Object peers, String connectionName) {
    static final Object REMOTE_CLIENTS = new Object();

    /** An application in this server. */
    public static Poller onCallingThread(Object source) {
        return new Poller(source, Thread.currentThread(), null, "");
    }

    /** Records that a session serves a thread on another node that also polls in other sessions. */
    public static void spansSessions(ConsumerSession session, Object node) {
        if (session instanceof EngineSession own) {
            own.spanningNode = node;
        }
    }

    /** A subscriber without a queue. A remote one's receives run on a pool of the broker. */
    public static Poller live(Object subscription, String connectionName) {
        return connectionName.isEmpty()
                ? onCallingThread(subscription)
                : new Poller(subscription, connectionName, REMOTE_CLIENTS, connectionName);
    }
}
