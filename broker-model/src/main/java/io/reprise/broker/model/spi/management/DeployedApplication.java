package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import java.util.List;

/**
 * A deployment on one node.
 *
 * @param name such as {@code shop.war}
 * @param startId differs for each start of each deployment, on all nodes
 * @param running false while it starts, and after it has failed to start
 * @param restartProblem why the broker cannot stop or restart it; otherwise empty
 * @param stopped whether the broker has stopped it. It keeps the start id and the beans of its last run
 * @param manual whether its server leaves stopping and starting to the operator
 */
public record DeployedApplication(
        String name,
        String startId,
        boolean running,
        String restartProblem,
        List<Bean> beans,
        boolean stopped,
        boolean manual) {
    /**
     * A message-driven bean.
     *
     * @param endpointName empty unless the bean has been active on a durable endpoint of this broker since it was deployed
     * @param dataSources the JNDI names that its transactions have used since it was activated
     * @param mirror whether it mirrors snapshots
     */
    public record Bean(
            String className,
            String vpnName,
            EndpointKind kind,
            String endpointName,
            List<String> dataSources,
            boolean mirror) {

        public static Bean withoutEndpoint(String className) {
            return new Bean(className, "", EndpointKind.QUEUE, "", List.of(), false);
        }
    }
}
