package io.reprise.broker.ra.inbound.advice;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisServer;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.server.ServerDeployment;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the queues that a team's application declares, and that its VPN lacks because nothing has used them there. Thread-safe. */
record DeclarationAdvice(BrokerSpi broker) implements Checklist.Check {
    @Override
    public void run(String vpn, Checklist.Report report) {
        if (vpn.equals(Broker.DEFAULT_VPN)) {
            return;
        }
        EndpointAdministration endpoints = broker.routing().endpoints(Caller.management(vpn));
        for (ServerDeployment application : ServerDeployment.all()) {
            if (vpnsOf(application).equals(Set.of(vpn))) {
                ArtemisServer.queuesDeclaredBy(application.name())
                        .filter(queue ->
                                endpoints.endpoint(EndpointKind.QUEUE, queue).isEmpty())
                        .forEach(queue -> report.add(
                                AdviceCode.DECLARED_QUEUE_MISSING,
                                application.name(),
                                "It declares the queue '" + queue + "', which VPN '" + vpn + "' lacks."));
            }
        }
    }

    private Set<String> vpnsOf(ServerDeployment application) {
        return broker.shared(Activations.class, Activations::new).ofType(EndpointActivation.class).stream()
                .filter(bean -> application.hasModule(bean.module()))
                .map(bean -> bean.profile().destination().vpnName())
                .collect(Collectors.toSet());
    }
}
