package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.ra.inbound.session.BoundBean;
import io.reprise.broker.ra.inbound.session.FlowDelivery;

/** What one successful bind gives an activation. */
record BoundFlow(FlowDelivery delivery, FlowPause pause, BoundBean bean, boolean clustered) {
    /** Whether the flow has ended because a cluster is replacing the VPN's owner. */
    boolean endedInFailover() {
        return clustered
                && delivery.end()
                        .filter(end -> CoordinationSpi.isFailover(end.code()))
                        .isPresent();
    }
}
