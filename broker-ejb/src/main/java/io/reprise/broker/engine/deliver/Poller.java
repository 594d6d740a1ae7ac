package io.reprise.broker.engine.deliver;

/**
 * Who polls, as far as the broker can tell which polls belong to one program. Each part is a key of {@link PollBudgets}.
 *
 * @param source the same for consumers that get the same messages
 * @param client the same for consumers that one program may poll in turn: their thread, connection or session
 * @param connectionName the client name of a remote connection; empty for other clients
 */
public record Poller(Object source, Object client, String connectionName) {
    /** An application in this server. */
    public static Poller onCallingThread(Object source) {
        return new Poller(source, Thread.currentThread(), "");
    }

    /** A subscriber without a queue. A remote one's receives run on a pool of the broker. */
    public static Poller live(Object subscription, String connectionName) {
        return connectionName.isEmpty()
                ? onCallingThread(subscription)
                : new Poller(subscription, connectionName, connectionName);
    }
}
