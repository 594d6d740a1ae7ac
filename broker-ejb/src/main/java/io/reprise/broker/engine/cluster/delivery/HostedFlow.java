package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;

/**
 * A flow that the owner has bound for another node.
 *
 * @param vpn stores the flow's failed attempts
 * @param reads where its sessions take messages, which may wait for the database
 */
record HostedFlow(Link link, long id, ConsumerFlow flow, VpnSpi vpn, TaskQueue reads) {
    void reportIfEnded() {
        flow.end().ifPresent(this::reportEnd);
    }

    void reportEnd(FlowEnd end) {
        link.send(
                ServiceId.DELIVERY,
                Codecs.FLOW_END.write(Notice.FLOW_ENDED.to(id), end).toByteArray());
    }
}
