package io.reprise.broker.model.compat;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.delivery.ForwardingFlow;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@link RemoteConnection} API of earlier versions on top of {@link NetworkReceivers}.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
record RemoteConnectionAdapter(NetworkReceivers receivers) implements RemoteConnection {

    @Override
    public RemoteReceiver attach(Flow flow, DeliveryHandler handler) {
        return new RemoteReceiverAdapter(receivers.attach(toSpi(flow), new ApplicationHandler(handler)), handler);
    }

    /** Unwraps to the broker's own flow, which a cluster needs. On a single server, sessions still open through the decorators. */
    private static ConsumerFlow toSpi(Flow flow) {
        ConsumerFlow application = new ApplicationFlow(flow);
        if (!(ForwardingFlow.unwrap(flow) instanceof FlowAdapter adapter)) {
            return application;
        }
        return new FlowDecorator(adapter.flow()) {
            @Override
            public ConsumerSession openSession() {
                return application.openSession();
            }

            @Override
            public Optional<FlowEnd> end() {
                return application.end();
            }
        };
    }

    @Override
    public void lost() {
        receivers.end(ConnectionEnd.LOST);
    }

    @Override
    public void abort() {
        receivers.end(ConnectionEnd.ABORTED);
    }

    @Override
    public void close() {
        receivers.end(ConnectionEnd.CLOSED);
    }

    private static final class RemoteReceiverAdapter extends ReceiverAdapter implements RemoteReceiver {

        private final NetworkReceiver network;

        RemoteReceiverAdapter(NetworkReceiver network, DeliveryHandler handler) {
            super(network, handler);
            this.network = network;
        }

        @Override
        public @Nullable Delivery enlist(long token) {
            return network.apply(token, DeliveryAction.ENLIST);
        }

        @Override
        public void withhold(long token) {
            network.apply(token, DeliveryAction.WITHHOLD);
        }

        @Override
        public void exempt(long token) {
            network.apply(token, DeliveryAction.EXEMPT);
        }
    }
}
