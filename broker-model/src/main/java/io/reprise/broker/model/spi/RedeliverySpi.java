package io.reprise.broker.model.spi;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Redelivery;

/** The view of the Redelivery singleton that the broker's own modules call. */
public interface RedeliverySpi extends Redelivery {
    String JNDI_NAME = Redelivery.JNDI_NAME + "!io.reprise.broker.model.spi.RedeliverySpi";

    /**
     * Binds a consumer with the endpoint's redelivery policy and the request's overrides. The flow stays usable after the EJB stops.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the endpoint is missing, egress is disabled, the bind limit is reached, a
     *     permission is missing, or the request is not supported; nothing has changed
     */
    ConsumerFlow bindFlow(Caller caller, BindRequest request);
}
