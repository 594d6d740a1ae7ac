package io.reprise.broker.cli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The datasources and applications that use what the installer added to a server.
 *
 * @param ofDriver includes disabled applications, and those that cannot be read
 * @param ofBroker applications that name Reprise's adapter, classes or connection factories
 */
record Dependents(List<String> ofDriver, List<String> ofDatasource, List<String> ofBroker) {
    private static final String DATASOURCE = "datasources/RepriseDS";
    private static final String FACTORIES = "jms/Reprise";

    static Dependents find(ServerState state) {
        var found = new Dependents(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        state.otherDatasourcesOfDriver().forEach(name -> found.ofDriver.add("the datasource " + name));
        if (state.sharesDatasource()) {
            found.ofDatasource.add("the server's configuration");
        }
        state.applications().forEach(found::add);
        return found;
    }

    void add(DeployedContent application) {
        DeployedContent.Mentions mentions =
                application.mentions(List.of(ServerState.DRIVER, DATASOURCE, ServerState.EAR, FACTORIES));
        Set<String> names = mentions.texts();
        if (names.contains(ServerState.DRIVER)) {
            ofDriver.add(application.name());
        } else if (!mentions.complete()) {
            ofDriver.add(application.name() + " (which cannot be read)");
        }
        if (application.enabled() && names.contains(DATASOURCE)) {
            ofDatasource.add(application.name());
        }
        if (application.enabled() && (names.contains(ServerState.EAR) || names.contains(FACTORIES))) {
            ofBroker.add(application.name());
        }
    }
}
