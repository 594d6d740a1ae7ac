package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerServices;
import java.util.List;

/** Tells when WildFly's management model has changed, because a JMX query takes longer with every destination [WILDFLY.md 53]. */
final class ManagementModel {
    private static final System.Logger LOG = SafeLogger.of(ManagementModel.class);

    private ManagementModel() {}

    /** Returns the sources for a {@link CachedRead} of the model. They differ at each call while the server boots, or if they are unknown. */
    static List<Object> version() {
        try {
            ServerObject controller = new ServerObject(ServerServices.value("jboss", "as", "server-controller"));
            if (!controller.field("bootingFlag").call("get").isTrue()) {
                return List.of(controller.field("managementModel").call("get").as(Object.class));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether the management model has changed", e);
        }
        return List.of(new Object());
    }
}
