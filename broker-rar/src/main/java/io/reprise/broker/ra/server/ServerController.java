package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the state of WildFly's server controller directly, because JMX is too slow to poll [WILDFLY.md 53]. Thread-safe. */
public final class ServerController {
    private static final System.Logger LOG = SafeLogger.of(ServerController.class);

    /** A reload replaces the service, but also this class. */
    private static volatile @Nullable ServerObject service;

    private ServerController() {}

    /** Returns false if the server is starting or suspended, or if its state is unknown. */
    public static boolean isCertainlyRunning() {
        try {
            return service()
                    .call("getService")
                    .field("suspendController")
                    .call("getState")
                    .text()
                    .equals("RUNNING");
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the server's suspend state", e);
            return false;
        }
    }

    /** Returns the sources for a {@link CachedRead} of the management model. They differ at each call while the server boots, or if they are unknown. */
    public static List<Object> modelVersion() {
        try {
            ServerObject controller = service().call("getValue");
            if (!controller.field("bootingFlag").call("get").isTrue()) {
                return List.of(controller.field("managementModel").call("get").as(Object.class));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether the management model has changed", e);
        }
        return List.of(new Object());
    }

    private static ServerObject service() throws ReflectiveOperationException {
        ServerObject known = service;
        if (known == null) {
            known = new ServerObject(ServerServices.controller("jboss", "as", "server-controller"));
            service = known;
        }
        return known;
    }
}
