package io.reprise.broker.web;

import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.web.settings.WebSettings;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import jakarta.servlet.ServletException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Serves a new {@link TestEngine}, with the VPNs {@code default} and {@code other}, over HTTP for one test. Deploying is the slow part, so
 * the next test reuses the {@link WebDeployment} unless this test could have left consumers or streams that count against a limit.
 */
public final class HttpServer implements BeforeEachCallback, AfterEachCallback {
    /** The time at which a test starts. */
    public static final Instant NOW = Instant.ofEpochMilli(1_700_000_000_123L);

    private static final AtomicReference<WebDeployment> SPARE = new AtomicReference<>();

    private final WebSettings settings;
    private final TestEngine engine;
    private @Nullable WebDeployment deployment;
    private @Nullable TestQueue queue;

    public HttpServer() {
        this(WebSettings.DEFAULTS);
    }

    public HttpServer(WebSettings settings) {
        this(settings, NOW);
    }

    public HttpServer(WebSettings settings, Instant start) {
        this.settings = settings;
        this.engine = new TestEngine(start);
        engine.broker().createVpn(VpnName.of("other"), VpnSettings.OPEN);
    }

    public HttpServer(TestEngine engine) {
        this.settings = WebSettings.DEFAULTS;
        this.engine = engine;
    }

    /** Adds the queue {@code q}. */
    public HttpServer withQueue() {
        queue = new TestQueue(engine, "q");
        return this;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws ServletException {
        deployment = SPARE.getAndSet(null);
        if (deployment == null || !deployment.isDeployedWith(settings)) {
            redeploy(settings);
        }
        deployment().serve(engine);
    }

    /** Replaces the deployment with a new one. */
    public void redeploy(WebSettings newSettings) throws ServletException {
        if (deployment != null) {
            deployment.close();
        }
        deployment = new WebDeployment(newSettings);
        deployment.serve(engine);
    }

    @Override
    public void afterEach(ExtensionContext context) throws ServletException {
        try (engine) {
            // HTTP consumers outlive the test's engine, so their deployment is not reused. Streams end with the engine,
            // soon enough to stay below the default connection limit.
            boolean hasConsumers = spy().calls(RedeliverySpi.class, "bindFlow").anyMatch(Call::hasReturned);
            if (hasConsumers || context.getExecutionException().isPresent()) {
                deployment().close();
            } else {
                WebDeployment surplus = SPARE.getAndSet(deployment());
                if (surplus != null) {
                    surplus.close();
                }
            }
        }
    }

    private WebDeployment deployment() {
        return Objects.requireNonNull(deployment, "not registered as an extension");
    }

    /** See {@link ConnectionCutter#cutNext}. */
    public CompletableFuture<Boolean> cutNextRequest(
            ConnectionCutter.Moment moment, Consumer<HttpServerExchange> close) {
        return deployment().cutter().cutNext(moment, close);
    }

    /** Triggers the keep-alive of live streams. */
    public void triggerKeepAlive() {
        deployment().executor().runKeepAlive();
    }

    /** Advances the clock and lets consumers check their time-outs. */
    public void advanceClock(Duration time) {
        engine.advance(time);
        deployment().executor().runConsumerTimeouts();
    }

    /** Waits until the application's executor has no work left. */
    public void awaitIdle() {
        deployment().executor().awaitIdle();
    }

    public void undeploy() throws ServletException {
        deployment().undeploy();
    }

    /** Returns the root handler, for a test that needs a listener with other options. */
    public HttpHandler handler() {
        return deployment().handler();
    }

    public TestEngine engine() {
        return engine;
    }

    public Spy spy() {
        return engine.spy();
    }

    public BrokerSpi broker() {
        return engine.broker();
    }

    /** Returns the administration of the default VPN. */
    public AdministrationSpi vpn() {
        return engine.vpn();
    }

    public TestQueue queue() {
        return Objects.requireNonNull(queue, "withQueue() was not called");
    }

    /** Makes the broker unavailable, as it is before the engine has started. */
    public void makeBrokerUnavailable() {
        deployment().serve(null);
    }

    /**
     * Returns a client that logs in as the given user: admin, operator, monitor, client, or guest, who has no Reprise
     * role.
     */
    public HttpCalls as(String user) {
        return new HttpCalls(deployment().root(), user);
    }
}
