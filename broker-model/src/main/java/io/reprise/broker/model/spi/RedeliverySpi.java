package io.reprise.broker.model.spi;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Redelivery;

/** The internal view of the Redelivery singleton. For the contracts, see {@link Redelivery}. */
public interface RedeliverySpi {
    String JNDI_NAME = Redelivery.JNDI_NAME + "!io.reprise.broker.model.spi.RedeliverySpi";

    /** Binds a consumer with the endpoint's redelivery policy and the request's overrides. The flow stays usable after the EJB stops. */
    ConsumerFlow bindFlow(Caller caller, BindRequest request);

    Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector);

    EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName);
}
