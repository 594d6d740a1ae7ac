package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.UpgradeSpi;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** The other nodes of the cluster, for calls that go to a given node rather than to a VPN's owner. Thread-safe; only {@code awaitMembers} blocks. */
public interface Peers {
    record Peer(String node, String address, String transactionNodeId, UpgradeSpi.Release release) {}

    String node();

    /** Returns this node and those to which it has a link, sorted by name. */
    List<Peer> members();

    /** Like {@link #members}, but first waits briefly for the handshakes with all new members. A node can be ready before its handshake. */
    default List<Peer> awaitMembers() {
        return awaitMembers(peer -> false);
    }

    /** Stops waiting as soon as the wanted member has answered. */
    List<Peer> awaitMembers(Predicate<Peer> wanted);

    /** Registers the handler for requests of one kind ({@code topic} is not a messaging topic). The handler runs on a worker thread. */
    void serve(String topic, Function<byte[], CompletableFuture<byte[]>> handler);

    /** Sends a request to another node. Fails with {@code NOT_FOUND} without such a node or handler, or as {@link Link#request} does. */
    CompletableFuture<byte[]> request(String node, String topic, byte[] request);
}
