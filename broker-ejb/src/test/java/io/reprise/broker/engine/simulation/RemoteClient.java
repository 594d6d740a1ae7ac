package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.Delivery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The only link of a {@link RemoteConnection}. */
final class RemoteClient extends ReceiverClient {
    private final RemoteConnection connection;
    private final RemoteReceiver receiver;

    RemoteClient(int slot, Binding binding) {
        super(slot, binding);
        connection = binding.vpn.openRemoteConnection(executor());
        receiver = connection.attach(binding.flow, this);
    }

    @Override
    Receiver receiver() {
        return receiver;
    }

    @Override
    boolean isRemote() {
        return true;
    }

    /**
     * A probe is a suspect message that is sent alone. An open or pending probe pauses the connection while any
     * delivery is unsettled.
     */
    @Override
    boolean isWaiting() {
        return credit > 0 && (unsettledDeliveries.isEmpty() || !binding.endpoint.mayHaveSuspectMessages);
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

    /** Drops the connection. The attempt counts only for an unsettled probe that already had a strike. */
    void lose() {
        connection.lost();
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
        connection.close();
    }

    @Override
    void closedWith(OpenDelivery unsettled) {
        unsettled.returned();
    }
}
