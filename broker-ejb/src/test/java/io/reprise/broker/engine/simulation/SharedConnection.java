package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.RemoteConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** A {@link RemoteConnection} and the clients that are its links. */
final class SharedConnection {
    final RemoteConnection remote;
    final List<RemoteClient> links = new ArrayList<>();
    final long openedMillis;

    /** The callbacks of all links, which any of them may run. */
    final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    SharedConnection(Binding first) {
        openedMillis = first.endpoint.ledger.nowMillis();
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
        return openDeliveries().findAny().isPresent()
                && links.stream().anyMatch(link -> link.binding.endpoint.mayHaveSuspectMessages);
    }

    /** Drops the connection, and returns its links. */
    List<RemoteClient> lose() {
        remote.lost();
        links.forEach(RemoteClient::lost);
        return List.copyOf(links);
    }
}
