package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.ra.inbound.ahead.CommitTimes;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.server.UsedResources;
import io.reprise.broker.ra.shared.SharingSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the production checklist needs to know of a bean.
 *
 * @param sharedResource the name under which its shared datasource takes part in transactions; empty if it has none
 * @param usedResources those that its transactions have used so far
 * @param unknownExceptions the outage and reject exceptions that it cannot load
 * @param waiting present if it has lately spent most of its time waiting for commits
 * @param transacted whether it has a container-managed transaction
 */
public record BeanProfile(
        String activation,
        ResolvedDestination destination,
        ActivationSettings settings,
        Optional<SharingSettings> sharing,
        String sharedResource,
        UsedResources usedResources,
        List<String> unknownExceptions,
        Optional<CommitTimes.Waiting> waiting,
        boolean transacted) {
    public String className() {
        return ActivationView.classNameOf(activation);
    }

    public boolean loadsException(String name) {
        return settings.pause().namedExceptions().names().contains(name) && !unknownExceptions.contains(name);
    }

    public boolean isIn(String vpnName) {
        return destination.vpnName().equals(vpnName);
    }

    public int sessions() {
        return settings.delivery().maxSession();
    }

    /** Includes the shared datasource if the bean names it. That of the server need not be one that the bean uses. */
    public Stream<String> resources() {
        return Stream.concat(
                usedResources.names().stream(),
                settings
                        .delivery()
                        .sharedDataSource()
                        .flatMap(named -> sharing)
                        .map(SharingSettings::jndiName)
                        .stream());
    }

    /** Lists all its resources as datasources. Telling them apart needs management calls, which a deactivation must not make. */
    public DeployedApplication.Bean describe() {
        return new DeployedApplication.Bean(
                className(),
                destination.vpnName(),
                destination.kind(),
                destination.source() == ResolvedDestination.Source.ENDPOINT ? destination.endpointName() : "",
                resources().distinct().sorted().toList(),
                settings.flow().live().filter(live -> live.mirror()).isPresent());
    }
}
