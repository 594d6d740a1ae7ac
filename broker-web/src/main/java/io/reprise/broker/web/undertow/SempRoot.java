package io.reprise.broker.web.undertow;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.web.server.UndertowHost;
import io.reprise.broker.web.settings.WebSettings;
import io.undertow.servlet.spec.ServletContextImpl;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import org.jspecify.annotations.Nullable;

/**
 * Registers {@link SempRootHandler} with WildFly's default host while the web module is deployed. Only that path is taken, so an application
 * can still have the root context. Named in {@code web.xml}.
 */
public final class SempRoot implements ServletContextListener {
    private static final System.Logger LOG = SafeLogger.of(SempRoot.class);

    private @Nullable UndertowHost host;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        if (!WebSettings.sempAtRoot(System.getProperties())) {
            return;
        }
        UndertowHost found = UndertowHost.find();
        if (found == null || !(event.getServletContext() instanceof ServletContextImpl context)) {
            LOG.log(System.Logger.Level.WARNING, "Cannot serve " + SempRootHandler.PATH + ": found no default host");
            return;
        }
        try {
            found.registerHandler(SempRootHandler.PATH, new SempRootHandler(context.getDeployment()));
            host = found;
        } catch (ReflectiveOperationException unsupported) {
            LOG.log(System.Logger.Level.WARNING, "Cannot serve " + SempRootHandler.PATH, unsupported);
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        try {
            if (host != null) {
                host.unregisterHandler(SempRootHandler.PATH);
            }
        } catch (ReflectiveOperationException unsupported) {
            LOG.log(System.Logger.Level.WARNING, "Cannot release " + SempRootHandler.PATH, unsupported);
        }
    }
}
