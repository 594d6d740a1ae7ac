package io.reprise.broker.it.junit;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.WildFlyHome;
import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Array;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Creates the connection factory of a test that runs outside the server. It comes from the distribution's {@code jboss-client.jar},
 * in a class loader of its own, so that the test needs no client library and its own libraries cannot conflict with it.
 */
final class RemoteFactory extends URLClassLoader {
    private static final String ARTEMIS = "org.apache.activemq.artemis.";

    private RemoteFactory(Path clientJar) throws MalformedURLException {
        super(new URL[] {clientJar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("jakarta.jms.")
                ? ConnectionFactory.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }

    static Object create(WildFlyHome home, int httpPort, ApplicationUser user) {
        Path jar = home.folder().resolve("bin/client/jboss-client.jar");
        try {
            return new RemoteFactory(jar).newFactory(httpPort, user);
        } catch (ReflectiveOperationException | MalformedURLException e) {
            throw new IllegalStateException("Cannot create a connection factory from " + jar + ": " + e, e);
        }
    }

    private Object newFactory(int httpPort, ApplicationUser user) throws ReflectiveOperationException {
        Map<String, Object> address = new HashMap<>(Map.of(
                "host",
                "127.0.0.1",
                "port",
                httpPort,
                "httpUpgradeEnabled",
                true,
                "httpUpgradeEndpoint",
                "http-acceptor"));
        Class<?> transport = loadClass(ARTEMIS + "api.core.TransportConfiguration");
        Object connectors = Array.newInstance(transport, 1);
        Array.set(
                connectors,
                0,
                transport
                        .getConstructor(String.class, Map.class)
                        .newInstance(ARTEMIS + "core.remoting.impl.netty.NettyConnectorFactory", address));
        Class<?> type = loadClass(ARTEMIS + "jms.client.ActiveMQConnectionFactory");
        Object factory =
                type.getConstructor(boolean.class, connectors.getClass()).newInstance(false, connectors);
        type.getMethod("setUser", String.class).invoke(factory, user.name());
        type.getMethod("setPassword", String.class).invoke(factory, user.password());
        return factory;
    }
}
