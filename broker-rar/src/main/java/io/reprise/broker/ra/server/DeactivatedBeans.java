package io.reprise.broker.ra.server;

import io.reprise.broker.model.spi.management.DeployedApplication.Bean;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers what a bean consumed until {@code stop-delivery} or a suspension deactivated it, because WildFly tells the adapter only of active
 * beans. An entry lasts as long as that start of its deployment, so the deployed beans and their resources bound the entries. Thread-safe.
 */
public final class DeactivatedBeans {
    private final Map<ModuleStart, Set<Bean>> beans = new LinkedHashMap<>();

    private record ModuleStart(String module, String startId) {
        boolean hasEnded() {
            return !ServerDeployment.startIdOfModule(module).equals(Optional.of(startId));
        }
    }

    public synchronized void add(String module, Bean bean) {
        beans.keySet().removeIf(ModuleStart::hasEnded);
        ServerDeployment.startIdOfModule(module)
                .ifPresent(startId -> beans.computeIfAbsent(
                                new ModuleStart(module, startId), start -> new LinkedHashSet<>())
                        .add(bean));
    }

    /** Includes the beans that have been activated again. */
    public synchronized List<Bean> of(ServerDeployment deployment) {
        return beans.entrySet().stream()
                .filter(entry -> deployment.hasModule(entry.getKey().module())
                        && !entry.getKey().hasEnded())
                .flatMap(entry -> entry.getValue().stream())
                .toList();
    }
}
