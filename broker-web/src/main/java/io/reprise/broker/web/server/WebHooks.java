package io.reprise.broker.web.server;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.artemis.GenericAcceptors;
import io.reprise.broker.model.spi.management.ServerHook;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.management.ServerHooks.Probe;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.broker.WebThreads;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Installs the {@link DefaultFactoryBinding} and checks the web module's hooks when it starts. Named in {@code web.xml}. */
public final class WebHooks implements ServletContextListener {
    private static final long RETRY_MILLIS = 200;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Map<ServerHook, Probe> probes = Map.of(
                ServerHook.DEFAULT_FACTORY,
                DefaultFactoryBinding::keepReadable,
                ServerHook.EXTERNAL_CONTEXTS,
                VpnFactoryInjection::declareContext,
                ServerHook.ARTEMIS_ACCEPTORS,
                () -> ArtemisAcceptors.read(new GenericAcceptors()),
                ServerHook.HTTP_HOST,
                UndertowHost::probe,
                ServerHook.HTTP2_CONNECTION,
                Http2Channels::field,
                ServerHook.LDAP_REALM,
                LdapNames::probe,
                ServerHook.REALM_IDENTITY,
                RealmIdentities::probe);
        Map<ServerHook, Optional<String>> failures = new EnumMap<>(ServerHook.class);
        probes.forEach((hook, probe) -> failures.put(hook, ServerHooks.failureOf(probe)));
        report(failures, WebThreads.of(event.getServletContext()).timer());
    }

    /** The engine may start after the web module. */
    private static void report(Map<ServerHook, Optional<String>> failures, ScheduledExecutorService timer) {
        try {
            failures.forEach(ServerHooks.of(new JndiBrokerSource().broker())::record);
        } catch (BrokerException notStarted) {
            var unused = timer.schedule(() -> report(failures, timer), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
