package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** A {@link NetworkReceivers} and the clients that are its links. */
final class SharedConnection {
    final NetworkReceivers remote;
    final List<RemoteClient> links = new ArrayList<>();

    /** When the connection last had no open delivery. No pause began earlier. */
    long quietMillis;

    /** Whether a pause has certainly timed out, so that the connection must never pause again. */
    boolean timedOut;

    boolean mayHaveTimedOut;

    /** The callbacks of all links, which any of them may run. */
    final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    SharedConnection(Binding first) {
        quietMillis = first.endpoint.ledger.nowMillis();
        remote = first.vpn.openRemoteConnection(tasks::add);
    }

    Stream<OpenDelivery> openDeliveries() {
        return links.stream().flatMap(link -> link.unsettledDeliveries.stream());
    }

    /**
     * A probe is a suspect message that is sent alone. An open or pending probe pauses all links while any delivery is
     * unsettled.
     */
    boolean mayBePaused() {
        return !timedOut
                && openDeliveries().findAny().isPresent()
                && links.stream()
                        .map(link -> link.binding.endpoint)
                        .anyMatch(endpoint -> endpoint.mayHaveSuspectMessages && endpoint.hasHadLimit());
    }

    Optional<OpenDelivery> probe() {
        return openDeliveries().filter(open -> open.probe).findAny();
    }

    /**
     * Drops the connection, and returns its links.
     *
     * @param accepted the deliveries to accept in a transaction first. They count, and then no other is blamed
     */
    List<RemoteClient> lose(List<OpenDelivery> accepted) {
        List<OpenDelivery> enlisted =
                accepted.stream().filter(open -> !open.isVoid()).toList();
        enlisted.forEach(open -> open.client.enlist(open.delivery));
        remote.end(ConnectionEnd.LOST);
        enlisted.forEach(OpenDelivery::failed);
        links.forEach(link -> link.lost(enlisted.isEmpty()));
        return List.copyOf(links);
    }
}
