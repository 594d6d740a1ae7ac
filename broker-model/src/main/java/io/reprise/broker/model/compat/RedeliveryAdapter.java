package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Redelivery;

/** The public view of the Redelivery singleton. */
public record RedeliveryAdapter(Singletons singletons) implements Redelivery {
    @Override
    public Flow bind(Caller caller, BindRequest request) {
        return new FlowAdapter(singletons.redelivery().bindFlow(caller, request));
    }

    @Override
    public Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector) {
        return singletons.redelivery().browse(caller, kind, endpointName, selector);
    }

    @Override
    public EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName) {
        return singletons.redelivery().messages(caller, kind, endpointName);
    }
}
