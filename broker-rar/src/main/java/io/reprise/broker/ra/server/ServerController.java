package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the state of WildFly's server controller directly, because the management model is too slow to poll [WILDFLY.md 53]. Thread-safe. */
public final class ServerController {
    private static final System.Logger LOG = SafeLogger.of(ServerController.class);

    /** A reload replaces the service, but also this class. */
    private static volatile @Nullable ServerObject service;

    private ServerController() {}

    /** Returns false if the server is starting or suspended, or if its state is unknown. */
    public static boolean isCertainlyRunning() {
        try {
            return suspendState().equals("RUNNING");
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the server's suspend state", e);
            return false;
        }
    }

    /** Returns true also while the server starts, and false if its state is unknown. */
    public static boolean isSuspended() {
        try {
            return !suspendState().equals("RUNNING");
        } catch (ReflectiveOperationException | RuntimeException unreadable) {
            return isSuspendedInModel();
        }
    }

    private static boolean isSuspendedInModel() {
        try {
            return !ManagementResource.ROOT.text("suspend-state").equals("RUNNING");
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether the server is suspended", e);
            return false;
        }
    }

    /** Returns false if that is unknown. */
    public static boolean isBooting() {
        try {
            return bootingFlag();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether the server has booted", e);
            return false;
        }
    }

    /** Returns objects that a change of the management model replaces. They differ at each call while the server boots, or if they are unknown. */
    public static List<Object> modelVersion() {
        try {
            if (!bootingFlag()) {
                return List.of(model());
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether the management model has changed", e);
        }
        return List.of(new Object());
    }

    static void probe() throws ReflectiveOperationException {
        suspendState();
        bootingFlag();
        model();
    }

    private static String suspendState() throws ReflectiveOperationException {
        return service()
                .call("getService")
                .field("suspendController")
                .call("getState")
                .text();
    }

    private static boolean bootingFlag() throws ReflectiveOperationException {
        return modelController().field("bootingFlag").call("get").isTrue();
    }

    private static Object model() throws ReflectiveOperationException {
        return modelController().field("managementModel").call("get").as(Object.class);
    }

    static ServerObject modelController() throws ReflectiveOperationException {
        return service().call("getValue");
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
