package io.reprise.broker.ra.inbound;

import io.reprise.broker.ra.shared.SharingSettings;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the production checklist needs to know of a bean.
 *
 * @param usedResources the JNDI names that its transactions have used so far
 */
record BeanProfile(
        String activation,
        ResolvedDestination destination,
        ActivationSettings settings,
        Optional<SharingSettings> sharing,
        Set<String> usedResources) {
    String className() {
        return activation.replaceFirst("#\\d+$", "");
    }

    int sessions() {
        return settings.delivery().maxSession();
    }

    /** Includes the shared datasource if the bean names it. That of the server need not be one that the bean uses. */
    Stream<String> resources() {
        return Stream.concat(
                usedResources.stream(),
                settings
                        .delivery()
                        .sharedDataSource()
                        .flatMap(named -> sharing)
                        .map(SharingSettings::jndiName)
                        .stream());
    }
}
