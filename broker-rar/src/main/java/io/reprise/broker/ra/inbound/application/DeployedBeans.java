package io.reprise.broker.ra.inbound.application;

import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.server.ConfiguredPools;
import io.reprise.broker.ra.server.DeactivatedBeans;
import io.reprise.broker.ra.server.ServerDeployment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the message-driven beans of a running deployment, with their endpoints and datasources. Thread-safe. */
record DeployedBeans(Activations activations, DeactivatedBeans deactivated) {

    List<DeployedApplication.Bean> of(ServerDeployment deployment) {
        List<DeployedApplication.Bean> active = activations.ofType(EndpointActivation.class).stream()
                .filter(activation -> deployment.hasModule(activation.module()))
                .map(activation -> activation.profile().describe())
                .toList();
        List<DeployedApplication.Bean> known = Stream.concat(active.stream(), deactivated.of(deployment).stream())
                .map(bean -> withDataSourcesOnly(bean, deployment))
                .distinct()
                .toList();
        Stream<DeployedApplication.Bean> others = deployment
                .beanClasses()
                .filter(name ->
                        known.stream().noneMatch(bean -> bean.className().equals(name)))
                .map(DeployedApplication.Bean::withoutEndpoint);
        return Stream.concat(known.stream(), others).toList();
    }

    private static DeployedApplication.Bean withDataSourcesOnly(
            DeployedApplication.Bean bean, ServerDeployment deployment) {
        return new DeployedApplication.Bean(
                bean.className(),
                bean.vpnName(),
                bean.kind(),
                bean.endpointName(),
                bean.dataSources().stream()
                        .flatMap(name -> dataSource(name, deployment).stream())
                        .toList(),
                bean.mirror());
    }

    /** Leaves out the server's connection factories. Two applications can give the same private name to different datasources. */
    private static Optional<String> dataSource(String jndiName, ServerDeployment deployment) {
        return jndiName.matches("java:(app|module|comp)/.*")
                ? Optional.of(jndiName + " of " + deployment.name())
                : ConfiguredPools.named(jndiName).map(pool -> jndiName);
    }
}
