package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.server.ServerNaming;
import io.reprise.broker.ra.server.ServerServices;
import io.reprise.broker.ra.wire.WireHost;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import javax.naming.NamingException;
import javax.net.ssl.SSLContext;

/** The server's threads, TLS contexts and state, reached without linking against a WildFly class. */
final class WildFlyHost {
    private static final String THREAD_FACTORY = "java:jboss/ee/concurrency/factory/default";

    private WildFlyHost() {}

    static WireHost find() {
        try {
            return new WireHost(
                    (ThreadFactory) ServerNaming.lookup(THREAD_FACTORY),
                    Integer.getInteger("jboss.socket.binding.port-offset", 0),
                    WildFlyHost::sslContext,
                    ServerController::isSuspended,
                    InstantSource.system());
        } catch (NamingException e) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "The listeners need " + THREAD_FACTORY, e);
        }
    }

    /** Elytron publishes its contexts only as services of the server's container. */
    private static SSLContext sslContext(String name) {
        try {
            return (SSLContext) ServerServices.value("org", "wildfly", "security", "ssl-context", name);
        } catch (ReflectiveOperationException e) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "The server-ssl-context '" + name + "' is not available: "
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }
}
