package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Activates beans on WildFly's adapter {@code activemq-ra} in the way that the server does [WILDFLY.md 41]. Thread-safe. */
public final class ArtemisAdapter {
    private static final Logger LOG = SafeLogger.of(ArtemisAdapter.class);
    private static final String MODULE = "org.jboss.as.connector";
    private static final String NAMES = MODULE + ".util.ConnectorServices";
    private static final String SPI = "org.jboss.jca.core.spi.rar.";

    private ArtemisAdapter() {}

    /** Whether beans that name Artemis's adapter come to Reprise, which must then pass on those of a remote Artemis. */
    public static boolean isRedirected() {
        return Boolean.getBoolean("reprise.artemis.redirectBeans");
    }

    /** Activates a bean with its activation properties, and returns the action that deactivates it. */
    public static AutoCloseable activate(MessageEndpointFactory bean, Map<String, String> properties)
            throws ResourceException {
        try {
            ClassLoader connector = ServerServices.classLoader(MODULE);
            String identifier = identifier(connector);
            Object repository = ServerServices.value("jboss", "rarepository");
            Class<?> repositoryType = connector.loadClass(SPI + "ResourceAdapterRepository");
            List<?> listeners = (List<?>) repositoryType
                    .getMethod("getMessageListeners", String.class)
                    .invoke(repository, identifier);
            ActivationSpec spec = newSpec(connector, listeners.get(0), properties);
            Object endpoint =
                    repositoryType.getMethod("getEndpoint", String.class).invoke(repository, identifier);
            Method deactivate = endpointMethod(connector, "deactivate");
            endpointMethod(connector, "activate").invoke(endpoint, bean, spec);
            return () -> deactivate.invoke(endpoint, bean, spec);
        } catch (ReflectiveOperationException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new ResourceException(cause.toString(), cause);
        }
    }

    /** The web module registers the second name before it redirects the first, so they are read in the opposite order. */
    private static String identifier(ClassLoader connector) throws ReflectiveOperationException, ResourceException {
        Method registered =
                connector.loadClass(NAMES).getMethod("getRegisteredResourceAdapterIdentifier", String.class);
        Object original = registered.invoke(null, "activemq-ra");
        Object moved = registered.invoke(null, "artemis:activemq-ra");
        if (original == null) {
            throw new UnavailableException("the pooled-connection-factory activemq-ra has not started");
        }
        return (String) Objects.requireNonNullElse(moved, original);
    }

    private static Method endpointMethod(ClassLoader connector, String name) throws ReflectiveOperationException {
        return connector
                .loadClass(SPI + "Endpoint")
                .getMethod(name, MessageEndpointFactory.class, ActivationSpec.class);
    }

    private static ActivationSpec newSpec(ClassLoader connector, Object listener, Map<String, String> properties)
            throws ReflectiveOperationException, InvalidPropertyException {
        Object activation = connector
                .loadClass(SPI + "MessageListener")
                .getMethod("getActivation")
                .invoke(listener);
        ActivationSpec spec = (ActivationSpec) connector
                .loadClass(SPI + "Activation")
                .getMethod("createInstance")
                .invoke(activation);
        for (Map.Entry<String, String> property : properties.entrySet()) {
            set(spec, property.getKey(), property.getValue());
        }
        return spec;
    }

    private static void set(ActivationSpec spec, String name, String text) throws InvalidPropertyException {
        Method setter = Stream.of(spec.getClass().getMethods())
                .filter(method -> method.getParameterCount() == 1)
                .filter(method -> method.getName().equalsIgnoreCase("set" + name))
                .findFirst()
                .orElse(null);
        if (setter == null) {
            LOG.log(Level.WARNING, "The activation property {0} has no effect on Artemis", name);
            return;
        }
        Class<?> type =
                MethodType.methodType(setter.getParameterTypes()[0]).wrap().returnType();
        try {
            setter.invoke(
                    spec,
                    type == String.class
                            ? text
                            : type.getMethod("valueOf", String.class).invoke(null, text.strip()));
        } catch (ReflectiveOperationException e) {
            throw new InvalidPropertyException(name + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }

    /** Also covers the methods with which the web module redirects the adapter's name. */
    static void probe() throws ReflectiveOperationException {
        if (isRedirected()) {
            ServerClass.of(MODULE, NAMES)
                    .requireMethods(
                            "getRegisteredResourceAdapterIdentifier",
                            "registerResourceAdapterIdentifier",
                            "unregisterResourceAdapterIdentifier");
            new ServerClass(ServerServices.value("jboss", "rarepository").getClass())
                    .requireMethods("getMessageListeners", "getEndpoint");
            ServerClass.of(MODULE, SPI + "Endpoint").requireMethods("activate", "deactivate");
            ServerClass.of(MODULE, SPI + "MessageListener").requireMethods("getActivation");
            ServerClass.of(MODULE, SPI + "Activation").requireMethods("createInstance");
        }
    }
}
