package io.reprise.broker.model.vpn;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Set;

/** A change of a queue that the holder of a {@link ClusterLock} makes. */
public sealed interface QueueChange {
    /** Returns when the change is durable, or throws the {@code BrokerException} of the corresponding {@link Routing} call. */
    void applyTo(Routing routing);

    record Create(Caller caller, String name, EndpointSettings settings, List<TopicFilter> filters)
            implements QueueChange {
        @Override
        public void applyTo(Routing routing) {
            routing.endpoints(caller).createEndpoint(EndpointKind.QUEUE, name, settings, filters);
        }
    }

    record SetSubscriptions(Caller caller, String name, Set<TopicFilter> filters) implements QueueChange {
        @Override
        public void applyTo(Routing routing) {
            routing.setSubscriptions(caller, name, filters);
        }
    }

    record Delete(Caller caller, String name) implements QueueChange {
        @Override
        public void applyTo(Routing routing) {
            routing.endpoints(caller).deleteEndpoint(EndpointKind.QUEUE, name);
        }
    }
}
