package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.Login;
import jakarta.jms.ExceptionListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The client connections of one managed connection, which all work in its XA branch. Thread-safe. */
final class UserConnections {
    private final ConnectionParticipant participant;
    private final ExceptionListener errorListener;
    private final BooleanSupplier refusesWork;

    /** The most recently used comes last. */
    private final List<UserConnection> connections = new ArrayList<>(1);

    /** @param refusesWork whether the calling thread must not send or receive outside a branch */
    UserConnections(ConnectionParticipant participant, ExceptionListener errorListener, BooleanSupplier refusesWork) {
        this.participant = participant;
        this.errorListener = errorListener;
        this.refusesWork = refusesWork;
    }

    synchronized @Nullable UserConnection find(Login login) {
        for (int i = 0; i < connections.size(); i++) {
            if (connections.get(i).login().equals(login) && !connections.get(i).isWithdrawn()) {
                UserConnection found = connections.remove(i);
                connections.add(found);
                return found;
            }
        }
        return null;
    }

    synchronized void add(UserConnection connection) {
        connection.reportErrorsTo(errorListener);
        connection.client().branch().refuseWorkWhen(refusesWork);
        participant.add(connection.client().branch());
        connections.add(connection);
    }

    /** Removes all but the most recently used connections, and returns them open. */
    synchronized List<UserConnection> removeAllBut(int kept) {
        List<UserConnection> oldest = connections.subList(0, Math.max(0, connections.size() - kept));
        List<UserConnection> removed = List.copyOf(oldest);
        oldest.clear();
        removed.forEach(connection -> participant.remove(connection.client().branch()));
        return removed;
    }

    /** Removes and returns the connections whose login was withdrawn. Their branch must have ended. */
    synchronized List<UserConnection> removeWithdrawn() {
        List<UserConnection> removed =
                connections.stream().filter(UserConnection::isWithdrawn).toList();
        connections.removeAll(removed);
        removed.forEach(connection -> participant.remove(connection.client().branch()));
        return removed;
    }

    synchronized List<UserConnection> all() {
        return List.copyOf(connections);
    }

    synchronized boolean isAnyBroken() {
        return connections.stream().anyMatch(UserConnection::isBroken);
    }
}
