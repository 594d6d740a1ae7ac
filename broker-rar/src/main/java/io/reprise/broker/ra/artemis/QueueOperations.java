package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.server.ArtemisClasses;
import io.reprise.broker.ra.server.ServerObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * In replace mode, makes WildFly's {@code count-messages} and {@code remove-messages} answer for the default VPN's queue. It registers a proxy in
 * the place of each queue's control in Artemis's management service [WILDFLY.md 71]. Thread-safe.
 */
public final class QueueOperations {
    private static final System.Logger LOG = SafeLogger.of(QueueOperations.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final String CONTROL = "api.core.management.QueueControl";
    private static final String RESOURCE_PREFIX = "queue.";

    private final Supplier<BrokerSpi> broker;

    /** By Artemis server. A plug-in reports each new queue, so that its very first operation is redirected. */
    private final Map<ServerObject, Object> plugins = new HashMap<>();

    private boolean stopped;

    private QueueOperations(Supplier<BrokerSpi> broker) {
        this.broker = broker;
    }

    /** @param broker throws while the broker is unavailable, which fails the operation */
    public static QueueOperations start(Supplier<BrokerSpi> broker, AdapterExecutor executor) {
        QueueOperations operations = new QueueOperations(broker);
        if (ArtemisNames.isReplaceMode()) {
            RunningArtemis.find().ifPresent(artemis -> executor.execute(() -> operations.repeat(artemis, executor)));
        }
        return operations;
    }

    /** Artemis can start after the broker, and tells no plug-in of the queues in its journal. */
    private void repeat(RunningArtemis artemis, AdapterExecutor executor) {
        try {
            artemis.activeServers().ifPresent(this::follow);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot redirect the operations on Artemis's queues", e);
        }
        executor.schedule(INTERVAL, () -> repeat(artemis, executor));
    }

    private synchronized void follow(List<ServerObject> servers) {
        if (stopped) {
            return;
        }
        for (ServerObject server : servers) {
            plugins.computeIfAbsent(server, this::addPlugin);
            controls(server).forEach(control -> redirect(server, control));
        }
    }

    private Object addPlugin(ServerObject server) {
        Object plugin = proxy(server, "core.server.plugin.ActiveMQServerQueuePlugin", (self, method, arguments) -> {
            if (method.getName().equals("afterCreateQueue")) {
                queueCreated(
                        server, new ServerObject(arguments[0]).call("getName").text());
            }
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? self == arguments[0] : method.invoke(this);
            }
            return InvocationHandler.invokeDefault(self, method, arguments);
        });
        server.call("registerBrokerPlugin", plugin);
        return plugin;
    }

    private synchronized void queueCreated(ServerObject server, String name) {
        Object control =
                management(server).call("getResource", RESOURCE_PREFIX + name).value();
        if (control != null && !stopped) {
            redirect(server, control);
        }
    }

    private void redirect(ServerObject server, Object control) {
        if (!(control instanceof Proxy)) {
            String name = new ServerObject(control).call("getName").text();
            ConfigurationMapping.queueOf(name)
                    .map(queue -> proxy(server, CONTROL, new Redirection(name, control, queue, broker)))
                    .ifPresent(proxy -> management(server).call("registerInRegistry", RESOURCE_PREFIX + name, proxy));
        }
    }

    /** Artemis outlives the broker's deployment, and must not keep its classes. */
    public synchronized void stop() {
        stopped = true;
        plugins.forEach((server, plugin) -> {
            try {
                server.call("unRegisterBrokerPlugin", plugin);
                controls(server).forEach(control -> restore(server, control));
            } catch (IllegalStateException serverHasStopped) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot restore the controls of Artemis's queues", serverHasStopped);
            }
        });
        plugins.clear();
    }

    private static void restore(ServerObject server, Object control) {
        if (control instanceof Proxy && Proxy.getInvocationHandler(control) instanceof Redirection redirection) {
            management(server).call("registerInRegistry", RESOURCE_PREFIX + redirection.name(), redirection.control());
        }
    }

    private static List<Object> controls(ServerObject server) {
        return List.of(management(server)
                .call("getResources", classes(server).load(CONTROL))
                .as(Object[].class));
    }

    private static ServerObject management(ServerObject server) {
        return server.call("getManagementService");
    }

    private static Object proxy(ServerObject server, String type, InvocationHandler handler) {
        ArtemisClasses classes = classes(server);
        Class<?>[] types = {classes.load(type)};
        return Proxy.newProxyInstance(classes.loader(), types, handler);
    }

    private static ArtemisClasses classes(ServerObject server) {
        return new ArtemisClasses(server.as(Object.class).getClass().getClassLoader());
    }

    /** @param name Artemis's name for the queue */
    private record Redirection(String name, Object control, String queue, Supplier<BrokerSpi> broker)
            implements InvocationHandler {
        private static final Set<String> REDIRECTED = Set.of("countMessages", "removeMessages");

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (REDIRECTED.contains(method.getName()) && method.getParameterCount() == 1) {
                return answer(method.getName(), Objects.toString(arguments[0], ""));
            }
            try {
                return method.invoke(control, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        }

        /** WildFly reports the message of a checked exception as the operation's failure. */
        private Object answer(String operation, String filter) throws Exception {
            boolean counts = operation.equals("countMessages");
            try {
                BrokerSpi spi = broker.get();
                DeclarationRefresh.of(spi).run(Broker.DEFAULT_VPN);
                QueueMessages messages =
                        new QueueMessages(spi, Caller.management(Broker.DEFAULT_VPN), EndpointKind.QUEUE, queue);
                if (counts) {
                    return messages.count(filter);
                }
                long removed = messages.remove(filter);
                LOG.log(
                        System.Logger.Level.INFO,
                        "remove-messages removed " + removed + " messages from '" + queue + "'");
                return Math.toIntExact(removed);
            } catch (BrokerException e) {
                throw new Exception(
                        "Reprise serves this queue, and has failed: " + e.getMessage() + ". See 'reprise queue "
                                + (counts ? "show " : "purge ") + queue + "'",
                        e);
            }
        }
    }
}
