package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A link of a remote connection. */
final class RemoteClient extends ReceiverClient {
    final SharedConnection connection;

    /** The result of the last drain. */
    int unusedCredit;

    private final NetworkReceiver receiver;

    RemoteClient(int slot, Binding binding, SharedConnection connection) {
        super(slot, binding, connection.tasks);
        this.connection = connection;
        receiver = connection.remote.attach(binding.flow, this);
        connection.links.add(this);
    }

    static Stream<RemoteClient> all(World world) {
        return world.clients.values().stream().filter(Client::isRemote).map(RemoteClient.class::cast);
    }

    @Override
    NetworkReceiver receiver() {
        return receiver;
    }

    @Override
    boolean isRemote() {
        return true;
    }

    @Override
    boolean isWaiting() {
        return credit > 0 && !connection.mayBePaused();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        received(delivery);
    }

    @Override
    OpenDelivery hold(ExpectedCopy copy, Delivery delivery) {
        boolean alone = connection.openDeliveries().findAny().isEmpty();
        connection.mayHaveTimedOut |= !alone
                && (RemoteProbes.needsProbe(copy, delivery)
                        || connection.probe().isPresent());
        connection.openDeliveries().forEach(open -> open.probe &= open.client == this);
        OpenDelivery taken = super.hold(copy, delivery);
        taken.probe = alone && RemoteProbes.needsProbe(copy, delivery);
        return taken;
    }

    @Override
    @Nullable
    Delivery enlist(Delivery delivery) {
        unsettledDeliveries.stream()
                .filter(open -> open.delivery.token() == delivery.token())
                .forEach(open -> open.copy.enlistedStep = binding.endpoint.ledger.step());
        return receiver.apply(delivery.token(), DeliveryAction.ENLIST);
    }

    /**
     * Records the loss of the connection. The attempt counts only for an unsettled probe that already had a strike.
     *
     * @param blamed whether the oldest delivery gets a strike. The guarantees do not say whether a voided one takes it
     */
    void lost(boolean blamed) {
        binding.endpoint.mayHaveSuspectMessages = true;
        boolean isOldest = blamed && binding.open;
        boolean mayBeOldest = blamed;
        for (OpenDelivery open : List.copyOf(unsettledDeliveries)) {
            ExpectedCopy copy = open.copy;
            boolean struck = isOldest && !open.isVoid();
            boolean mayCount =
                    mayBeOldest && open.probe && binding.endpoint.settings.countLostDeliveries() && copy.maxStrikes > 0;
            boolean counts = mayCount && struck && copy.minStrikes > 0;
            copy.doubted |= !open.isVoid();
            copy.minStrikes += struck ? 1 : 0;
            copy.maxStrikes += mayBeOldest ? 1 : 0;
            isOldest = false;
            mayBeOldest &= open.isVoid();
            if (counts) {
                copy.lostStep = binding.endpoint.ledger.step();
                open.failed();
            } else if (mayCount) {
                open.perhapsFailed();
            } else {
                open.returned();
            }
        }
    }

    @Override
    void close() {
        connection.links.remove(this);
        if (connection.links.isEmpty()) {
            connection.remote.end(ConnectionEnd.CLOSED);
        } else {
            receiver.close();
        }
    }

    @Override
    void closedWith(OpenDelivery unsettled) {
        // Only a flow that the client ends is closed in an orderly way.
        binding.endpoint.mayHaveSuspectMessages |= !binding.open;
        unsettled.returned();
    }
}
