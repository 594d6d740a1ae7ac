package io.reprise.broker.web;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.web.application.RepriseApplication;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.console.SessionFilter;
import io.reprise.broker.web.console.SessionServlet;
import io.reprise.broker.web.error.ErrorPageServlet;
import io.reprise.broker.web.live.LiveStreams;
import io.reprise.broker.web.messaging.PublishShortcut;
import io.reprise.broker.web.receive.Receiving;
import io.reprise.broker.web.settings.WebSettings;
import io.reprise.broker.web.undertow.SempRootHandler;
import io.undertow.Handlers;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.connector.ByteBufferPool;
import io.undertow.server.DefaultByteBufferPool;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.PathHandler;
import io.undertow.server.handlers.builder.PredicatedHandlersParser;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.servlet.api.ErrorPage;
import io.undertow.servlet.api.ListenerInfo;
import io.undertow.servlet.api.LoginConfig;
import io.undertow.servlet.api.SecurityConstraint;
import io.undertow.servlet.api.SecurityInfo.EmptyRoleSemantic;
import io.undertow.servlet.api.WebResourceCollection;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import io.undertow.websockets.jsr.WebSocketDeploymentInfo;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jboss.resteasy.core.ResteasyDeploymentImpl;
import org.jboss.resteasy.plugins.server.undertow.UndertowJaxrsServer;
import org.jboss.resteasy.spi.ResteasyDeployment;
import org.jspecify.annotations.Nullable;

/**
 * The application on WildFly's HTTP stack, RESTEasy on Undertow, with the constraints of {@code web.xml} and one user per role. It listens
 * on a free port.
 */
public final class WebDeployment implements AutoCloseable {
    private static final ByteBufferPool BUFFERS = new DefaultByteBufferPool(true, 16_384);
    private static final int SHUTDOWN_MILLIS = 200;

    private final WebSettings settings;
    private final RepriseApplication application = new RepriseApplication(this::broker, this::now);
    private final ManualTickExecutor executor = new ManualTickExecutor();
    private final ConnectionCutter cutter = new ConnectionCutter();
    private final PathHandler paths = Handlers.path();
    private final Undertow server;
    private @Nullable DeploymentManager deployment;
    private volatile @Nullable BrokerSpi served;
    private volatile InstantSource clock = InstantSource.fixed(HttpServer.NOW);

    WebDeployment(WebSettings settings) throws ServletException {
        this.settings = settings;
        inject("lifecycle", broker -> (EngineLocator) () -> broker);
        inject("routing", BrokerSpi::routing);
        inject("replay", BrokerSpi::replay);
        inject("redelivery", BrokerSpi::redelivery);
        server = Undertow.builder()
                .addHttpListener(0, "localhost")
                // A task that is draining a refused body is not woken when its connection closes.
                .setServerOption(UndertowOptions.SHUTDOWN_TIMEOUT, SHUTDOWN_MILLIS)
                .setServerOption(UndertowOptions.MAX_ENTITY_SIZE, Long.MAX_VALUE)
                .setByteBufferPool(BUFFERS)
                .setHandler(paths)
                .build();
        server.start();
        deployment = Servlets.newContainer().addDeployment(application(executor));
        deployment.deploy();
        paths.addPrefixPath("/reprise", deployment.start());
        paths.addPrefixPath(SempRootHandler.PATH, new SempRootHandler(deployment.getDeployment()));
    }

    /** Sets the engine behind the application; null for none. */
    void serve(@Nullable TestEngine next) {
        served = next == null ? null : next.observed();
        clock = next == null ? InstantSource.fixed(HttpServer.NOW) : next::now;
    }

    /** Serves a broker without recording its calls. Consumers time out by themselves, as in a server. */
    public static WebDeployment serving(BrokerSpi broker, InstantSource clock) throws ServletException {
        WebDeployment web = new WebDeployment(WebSettings.DEFAULTS);
        web.served = broker;
        web.clock = clock;
        web.executor.scheduleWithFixedDelay(web.executor::runConsumerTimeouts, 0, 100, TimeUnit.MILLISECONDS);
        return web;
    }

    public URI root() {
        InetSocketAddress address =
                (InetSocketAddress) server.getListenerInfo().get(0).getAddress();
        return URI.create("http://localhost:" + address.getPort() + "/reprise/");
    }

    HttpHandler handler() {
        return paths;
    }

    ConnectionCutter cutter() {
        return cutter;
    }

    ManualTickExecutor executor() {
        return executor;
    }

    Set<Object> singletons() {
        return application.getSingletons();
    }

    synchronized boolean isDeployedWith(WebSettings wanted) {
        return deployment != null && settings.equals(wanted);
    }

    synchronized void undeploy() throws ServletException {
        if (deployment != null) {
            deployment.stop();
            deployment.undeploy();
            deployment = null;
        }
    }

    @Override
    public void close() throws ServletException {
        undeploy();
        server.stop();
        executor.shutdownNow();
    }

    /** Fills an EJB field as the server does, with a proxy for the current engine's singleton. */
    private void inject(String name, Function<BrokerSpi, Object> singleton) throws ServletException {
        try {
            Field field = EngineResource.class.getDeclaredField(name);
            field.setAccessible(true);
            Object reference = Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {field.getType()},
                    (proxy, method, arguments) -> new Call(singleton.apply(broker()), method, arguments).proceed());
            for (Object resource : singletons()) {
                if (resource instanceof EngineResource) {
                    field.set(resource, reference);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new ServletException(e);
        }
    }

    private Instant now() {
        return clock.instant();
    }

    private BrokerSpi broker() {
        BrokerSpi current = served;
        if (current == null) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker is not running in this server");
        }
        return current;
    }

    /** Returns a listener that starts {@link LiveStreams} with the resources that the server would inject. */
    private ListenerInfo liveStreams(ManualTickExecutor streams) {
        LiveStreams live = new LiveStreams();
        ServletContextListener listener = new ServletContextListener() {
            @Override
            public void contextInitialized(ServletContextEvent event) {
                live.start(
                        event.getServletContext(),
                        WebDeployment.this::broker,
                        WebDeployment.this::now,
                        settings,
                        streams,
                        streams);
            }

            @Override
            public void contextDestroyed(ServletContextEvent event) {
                live.contextDestroyed(event);
            }
        };
        return new ListenerInfo(listener.getClass(), new ImmediateInstanceFactory<>(listener));
    }

    /** Returns a listener that starts {@link Receiving} with the resources that the server would inject. */
    private ListenerInfo receiving(ManualTickExecutor threads) {
        Receiving receiving = new Receiving();
        ServletContextListener listener = new ServletContextListener() {
            @Override
            public void contextInitialized(ServletContextEvent event) {
                receiving.start(event.getServletContext(), WebDeployment.this::now, settings, threads, threads);
            }

            @Override
            public void contextDestroyed(ServletContextEvent event) {
                receiving.contextDestroyed(event);
            }
        };
        return new ListenerInfo(listener.getClass(), new ImmediateInstanceFactory<>(listener));
    }

    private DeploymentInfo application(ManualTickExecutor streams) {
        ResteasyDeployment resteasy = new ResteasyDeploymentImpl();
        resteasy.setApplication(application);
        resteasy.setSecurityEnabled(true);
        return new UndertowJaxrsServer()
                .undertowDeployment(resteasy, "/")
                .setContextPath("/reprise")
                .setDeploymentName("broker-web.war")
                .setClassLoader(getClass().getClassLoader())
                .addServlet(
                        Servlets.servlet("error-page", ErrorPageServlet.class).addMapping("/error-page"))
                .addOuterHandlerChainWrapper(WebDeployment::applyHandlersConf)
                .addInnerHandlerChainWrapper(cutter::around)
                .addServlet(Servlets.servlet(
                                "console-session",
                                SessionServlet.class,
                                new ImmediateInstanceFactory<>(new SessionServlet(this::now)))
                        .addMapping("/console/session"))
                .addFilter(Servlets.filter(
                                "console-session",
                                SessionFilter.class,
                                new ImmediateInstanceFactory<>(new SessionFilter(this::now)))
                        .setAsyncSupported(true))
                .addFilterUrlMapping("console-session", "/*", DispatcherType.REQUEST)
                .addFilter(Servlets.filter(
                                "publish-shortcut",
                                PublishShortcut.class,
                                new ImmediateInstanceFactory<>(new PublishShortcut(this::broker, this::now)))
                        .setAsyncSupported(true))
                .addFilterUrlMapping("publish-shortcut", "/rest/v1/*", DispatcherType.REQUEST)
                .addSecurityConstraint(constraint("/console/*", EmptyRoleSemantic.PERMIT))
                .addListener(liveStreams(streams))
                .addListener(receiving(streams))
                .addServletContextAttribute(
                        WebSocketDeploymentInfo.ATTRIBUTE_NAME,
                        new WebSocketDeploymentInfo().setBuffers(BUFFERS).setWorker(server::getWorker))
                .addErrorPage(new ErrorPage("/error-page"))
                .setIdentityManager(new RoleUsers())
                .setLoginConfig(new LoginConfig("BASIC", "Reprise"))
                .addFirstAuthenticationMechanism(RoleTokens.NAME, new RoleTokens())
                .addSecurityConstraint(constraint("/*", EmptyRoleSemantic.AUTHENTICATE))
                .addSecurityConstraint(constraint("/health/live", EmptyRoleSemantic.PERMIT));
    }

    /** Applies {@code undertow-handlers.conf}, as the server does. */
    private static HttpHandler applyHandlersConf(HttpHandler next) {
        try (InputStream conf = Files.newInputStream(Path.of("src/main/webapp/WEB-INF/undertow-handlers.conf"))) {
            return Handlers.predicates(
                    PredicatedHandlersParser.parse(conf, WebDeployment.class.getClassLoader()), next);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static SecurityConstraint constraint(String path, EmptyRoleSemantic semantic) {
        return new SecurityConstraint()
                .addWebResourceCollection(new WebResourceCollection().addUrlPattern(path))
                .setEmptyRoleSemantic(semantic);
    }
}
