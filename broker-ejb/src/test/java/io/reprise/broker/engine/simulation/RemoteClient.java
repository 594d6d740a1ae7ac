package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.Delivery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A link of a remote connection. */
final class RemoteClient extends ReceiverClient {
    final SharedConnection connection;
    private final RemoteReceiver receiver;

    RemoteClient(int slot, Binding binding, SharedConnection connection) {
        super(slot, binding, connection.tasks);
        this.connection = connection;
        receiver = connection.remote.attach(binding.flow, this);
        connection.links.add(this);
    }

    @Override
    Receiver receiver() {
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
        OpenDelivery taken = super.hold(copy, delivery);
        taken.probe = unsettledDeliveries.size() == 1 && RemoteProbes.needsProbe(copy, delivery);
        return taken;
    }

    @Override
    @Nullable
    Delivery enlist(Delivery delivery) {
        return receiver.enlist(delivery.token());
    }

    /** Records the loss of the connection. The attempt counts only for an unsettled probe that already had a strike. */
    void lost() {
        binding.endpoint.mayHaveSuspectMessages = true;
        boolean oldest = true;
        for (OpenDelivery open : List.copyOf(unsettledDeliveries)) {
            boolean counts = open.probe && open.copy.strikes > 0;
            open.copy.strikes += oldest ? 1 : 0;
            oldest &= open.isVoid();
            if (counts) {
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
            connection.remote.close();
        } else {
            receiver.close();
        }
    }

    @Override
    void closedWith(OpenDelivery unsettled) {
        unsettled.returned();
    }
}
