package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A flow, with the clients that are its sessions. */
final class Binding {
    final ConsumerSteps.Bind request;
    final EndpointLedger endpoint;
    final VpnSpi vpn;
    final ConsumerFlow flow;
    final String clientSession;
    final List<Client> clients = new ArrayList<>();
    boolean open = true;
    int sessionsOpened;

    /** The step in which the broker ended the flow, or -1. */
    int endedStep = -1;

    Binding(ConsumerSteps.Bind request, EndpointLedger endpoint, VpnSpi vpn, ConsumerFlow flow, String clientSession) {
        this.clientSession = clientSession;
        this.request = request;
        this.endpoint = endpoint;
        this.vpn = vpn;
        this.flow = flow;
    }

    /** Whether the access rules let {@link World#USER} consume from the endpoint. */
    static boolean isPermitted(EndpointLedger endpoint) {
        return endpoint.settings.permission() == Permission.CONSUME
                && (endpoint.kind() == EndpointKind.QUEUE || endpoint.ledger.maySubscribe);
    }

    /** Whether this flow waits for the other's deliveries on an exclusive endpoint. */
    boolean waitsFor(Binding other) {
        return other != this && (clientSession.isEmpty() || !clientSession.equals(other.clientSession));
    }

    boolean isRevoked() {
        return request.restricted() && !isPermitted(endpoint);
    }

    boolean selects(ExpectedCopy copy) {
        return request.selection().selects(copy);
    }

    Stream<OpenDelivery> held() {
        return clients.stream().flatMap(client -> client.unsettledDeliveries.stream());
    }

    /** Returns how many more deliveries {@code maxDeliveredUnackedMsgsPerFlow} allows. */
    long remainingCapacity() {
        return endpoint.settings.maxDeliveredUnackedMsgsPerFlow()
                - held().filter(held -> !held.isVoid()).count();
    }

    void close() {
        open = false;
        flow.close();
    }
}
