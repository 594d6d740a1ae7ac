package io.reprise.broker.model.spi;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Set;

/** A change of a queue or durable subscription that the holder of a {@link LockSpi} makes. */
public sealed interface QueueChange {
    /** Returns when the change is durable, or throws the {@code BrokerException} of the corresponding {@link RoutingSpi} call. */
    void applyTo(RoutingSpi routing);

    record Create(Caller caller, String name, EndpointSettings settings, List<TopicFilter> filters)
            implements QueueChange {
        @Override
        public void applyTo(RoutingSpi routing) {
            routing.endpoints(caller).createEndpoint(EndpointKind.QUEUE, name, settings, filters);
        }
    }

    record SetSubscriptions(Caller caller, String name, Set<TopicFilter> filters) implements QueueChange {
        @Override
        public void applyTo(RoutingSpi routing) {
            routing.setSubscriptions(caller, name, filters);
        }
    }

    record Delete(Caller caller, String name) implements QueueChange {
        @Override
        public void applyTo(RoutingSpi routing) {
            routing.endpoints(caller).deleteEndpoint(EndpointKind.QUEUE, name);
        }
    }

    record Subscribe(Caller caller, DurableSubscription subscription) implements QueueChange {
        @Override
        public void applyTo(RoutingSpi routing) {
            routing.subscribe(caller, subscription);
        }
    }

    record Unsubscribe(Caller caller, String name) implements QueueChange {
        @Override
        public void applyTo(RoutingSpi routing) {
            routing.unsubscribe(caller, name);
        }
    }
}
