package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.engine.Connection;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transactions.Coordinator;

/** An open connection: attaches and detaches its links, and holds what they share. */
final class AmqpConnection {
    private final AmqpTransport transport;
    private final WireConnection wire;
    private final VpnSpi vpn;
    private final Nodes nodes;
    private final Publisher publisher;
    private final NetworkReceivers consumers;
    private final Commits commits;
    private final Map<Binary, LocalTransaction> transactions = new HashMap<>();
    private final Set<AmqpLink<?>> links = new LinkedHashSet<>();
    private final AtomicReference<Runnable> freeClientId;
    private boolean awaitingRoom;
    private long lastTransactionId;

    AmqpConnection(AmqpTransport transport, WireClient client, String containerId, Runnable freeClientId) {
        this.transport = transport;
        this.freeClientId = new AtomicReference<>(freeClientId);
        wire = transport.wire();
        vpn = wire.opened(containerId);
        nodes = new Nodes(wire.context(), client, vpn, containerId);
        publisher = QueuedPublisher.eager(() -> vpn, wire.context().blockingPool());
        consumers = wire.openReceivers(vpn, wire.context().blockingPool());
        commits = new Commits(wire, transport.reader(), vpn);
    }

    void serve(Connection proton) {
        proton.sessionOpenHandler(this::onBegin)
                .senderOpenHandler(this::onConsumer)
                .receiverOpenHandler(this::onProducer)
                .closeHandler(closed -> commits.afterAll(this::onClose))
                .open();
    }

    private void onBegin(Session session) {
        session.setLinkedResource(SenderId.random());
        session.closeHandler(this::onEnd).open();
    }

    private void onConsumer(Sender sender) {
        attach(
                Termini.isBrowser(sender.getRemoteSource())
                        ? new BrowserLink(this, sender)
                        : new ConsumerLink(this, sender));
    }

    private void onProducer(Receiver receiver) {
        Terminus target = receiver.getRemoteTarget();
        attach(target instanceof Coordinator ? new CoordinatorLink(this, receiver) : new ProducerLink(this, receiver));
    }

    private <L extends Link<L>> void attach(AmqpLink<L> link) {
        int limit = wire.context().settings().maxLinks();
        if (links.size() >= limit) {
            wire.disconnect(CloseReason.LIMIT_EXCEEDED, "More than " + limit + " links on one connection");
            return;
        }
        links.add(link);
        link.proton
                .closeHandler(closed -> onDetach(link, true))
                .detachHandler(detached -> onDetach(link, false))
                .openHandler(again -> wire.disconnect(
                        CloseReason.PROTOCOL_ERROR, "Link '" + again.getName() + "' is already attached"));
        inOrder(link::bind, link::open, link::fail);
    }

    private void onDetach(AmqpLink<?> link, boolean closed) {
        boolean deletes = closed && link.proton.isLocallyOpen() && link.proton.getRemoteCondition() == null;
        link.stop();
        inOrder(
                () -> {
                    link.unbind();
                    if (deletes) {
                        link.deleteTerminus();
                    }
                },
                () -> {
                    links.remove(link);
                    if (closed) {
                        link.proton.close();
                    } else {
                        link.proton.detach();
                    }
                },
                refusal -> {
                    links.remove(link);
                    link.fail(refusal);
                });
    }

    private void onEnd(Session session) {
        List<AmqpLink<?>> ended = links.stream()
                .filter(link -> link.proton.getSession().equals(session))
                .toList();
        ended.forEach(AmqpLink::stop);
        inOrder(
                () -> ended.forEach(AmqpLink::unbind),
                () -> {
                    ended.forEach(links::remove);
                    session.close();
                },
                this::unavailable);
    }

    /** Replies once acknowledgements are stored and the client id is free, so a client can reconnect. */
    private void onClose() {
        consumers.end(ConnectionEnd.CLOSED);
        inOrder(
                stopLinks(),
                () -> wire.disconnect(CloseReason.CLIENT_CLOSED, "Closed by the client"),
                this::unavailable);
    }

    void socketClosed() {
        switch (wire.closeReason()) {
            case SHUTDOWN, UNAVAILABLE, ADMINISTRATOR, LOGIN_REFUSED, INTERNAL_ERROR, LIMIT_EXCEEDED ->
                consumers.end(ConnectionEnd.ABORTED);
            default -> consumers.end(ConnectionEnd.LOST);
        }
        transactions.clear();
        wire.runBlocking(stopLinks());
    }

    /** Stops all links, and returns the part of their clean-up that blocks. */
    private Runnable stopLinks() {
        List<AmqpLink<?>> all = List.copyOf(links);
        all.forEach(AmqpLink::stop);
        return () -> {
            try {
                all.forEach(AmqpLink::unbind);
            } finally {
                freeClientId.getAndSet(() -> {}).run();
            }
        };
    }

    /** Runs blocking work after the client's earlier frames have taken effect and before its later ones are read. */
    private void inOrder(Runnable work, Runnable then, Consumer<BrokerException> refused) {
        transport.reader().hold();
        commits.afterAll(() -> {
            if (wire.isOpen()) {
                wire.runBlocking(
                        () -> {
                            work.run();
                            return then;
                        },
                        this::resumeAfter,
                        refusal -> resumeAfter(() -> refused.accept(refusal)));
            }
        });
    }

    private void resumeAfter(Runnable answer) {
        if (wire.isOpen()) {
            answer.run();
            transport.reader().resume();
        }
    }

    void unavailable(BrokerException cause) {
        wire.disconnect(CloseReason.UNAVAILABLE, String.valueOf(cause.getMessage()));
    }

    /** Whether producers may get credit. If not, the links are resumed when the broker has caught up. */
    boolean hasRoom() {
        if (!awaitingRoom && !publisher.hasRoom()) {
            awaitingRoom = true;
            publisher.whenRoom(() -> wire.execute(() -> {
                awaitingRoom = false;
                resumeLinks();
            }));
        }
        return !awaitingRoom;
    }

    boolean hasPartialDelivery(Binary transactionId) {
        return links.stream()
                .anyMatch(link -> link instanceof IncomingLink incoming && incoming.hasPartial(transactionId));
    }

    void resumeLinks() {
        List.copyOf(links).forEach(AmqpLink::resume);
    }

    AmqpTransport transport() {
        return transport;
    }

    VpnSpi vpn() {
        return vpn;
    }

    Nodes nodes() {
        return nodes;
    }

    Publisher publisher() {
        return publisher;
    }

    NetworkReceivers consumers() {
        return consumers;
    }

    Commits commits() {
        return commits;
    }

    /** The declared transactions by id. Any session of the connection may use them. */
    Map<Binary, LocalTransaction> transactions() {
        return transactions;
    }

    Binary newTransactionId() {
        return new Binary(Long.toString(++lastTransactionId).getBytes(UTF_8));
    }
}
