package io.reprise.broker.web.health;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.inbound.InboundDelivery;
import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import io.reprise.broker.web.HttpServer;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of real beans, as the administrators of two VPNs and of the server see them. */
class TeamHealthTest {
    private static final String SHOP = "admin@default";
    private static final String OTHER = "admin@other";
    private static final String ALARMS = "SEMP/v2/monitor/alarms?where=active==true";

    /** No bean here gets as far as a delivery. */
    private static final MessageEndpointFactory BEAN = (MessageEndpointFactory) Proxy.newProxyInstance(
            TeamHealthTest.class.getClassLoader(),
            new Class<?>[] {MessageEndpointFactory.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "getEndpointClass" -> TeamHealthTest.class;
                case "isDeliveryTransacted" -> false;
                default -> throw new UnsupportedOperationException(method.getName());
            });

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Pool executor = new Pool(Executors.newScheduledThreadPool(2));
    private final EngineAccess engine = new EngineAccess(executor, () -> server::broker);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, new ServerTransactions(null, null), InstantSource.system()),
            name -> {
                throw new NameNotFoundException(name);
            });

    private record Pool(ScheduledExecutorService threads) implements AdapterExecutor {
        @Override
        public void execute(Runnable task) {
            threads.execute(task);
        }

        @Override
        public ScheduledTask schedule(Duration delay, Runnable task) {
            Future<?> due = threads.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
            return () -> due.cancel(false);
        }

        @Override
        public int waitingTasks() {
            return 0;
        }
    }

    @BeforeEach
    void start() {
        engine.open();
    }

    @AfterEach
    void stop() {
        inbound.stopAll();
        executor.threads().shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInvalidBeanBelongsToTheVpnOfItsPropertyOrFactory(boolean byProperty) throws ResourceException {
        deploy("hires", "maxSession", bean -> {
            bean.setMaxSession("ten");
            if (byProperty) {
                bean.setVpn(" other ");
            } else {
                bean.setConnectionFactoryLookup("java:/jms/RepriseVpn/other");
            }
        });

        assertUndisturbed(SHOP, "default");
        assertThat(status(OTHER, "/ready/other")).isEqualTo(503);
        assertThat(status(SHOP, "/ready")).isEqualTo(503);
        for (String path : List.of("health", ALARMS, "SEMP/v2/monitor/msgVpns/other/activations")) {
            soon().untilAsserted(
                            () -> assertThat(server.as(OTHER).get(path).text()).contains("maxSession = 'ten'"));
        }

        inbound.stopAll();
        assertUndisturbed(OTHER, "other");
    }

    @Test
    void aBeanWhoseVpnIsUnknownConcernsTheServer() throws ResourceException {
        deploy("hires", "h/r", bean -> bean.setVpn("h/r"));

        assertThat(status(SHOP, "/ready/default")).isEqualTo(503);
        assertThat(status(OTHER, "/ready/other")).isEqualTo(503);
        assertThat(server.as(OTHER).get("health").text())
                .contains("server's administrator")
                .doesNotContain("h/r");
    }

    @Test
    void aPausedBeanFailsOnlyTheHealthOfThoseWhoMaySeeIt() {
        soon().until(engine::isAvailable);

        engine.sharedState().health().reportWaiting("OrderBean", "default", "paused");

        assertUndisturbed(OTHER, "other");
        assertThat(status(SHOP, "")).isEqualTo(503);
        assertThat(status("admin", "")).isEqualTo(503);
        assertThat(status(SHOP, "/ready/default")).isEqualTo(200);
        assertThat(server.as(SHOP).get("health").text()).contains("paused");
    }

    @Test
    void aDisabledVpnLeavesTheOtherHealthy() throws ResourceException {
        server.as(OTHER).json("PUT", "SEMP/v2/config/msgVpns/other/queues/hires", "{'egressEnabled':true}");
        server.as(OTHER).json("PATCH", "SEMP/v2/config/msgVpns/other", "{'enabled':false}");

        deploy("hires", "hires", bean -> bean.setVpn("other"));

        assertUndisturbed(SHOP, "default");
        assertThat(status(OTHER, "")).isEqualTo(503);
    }

    @Test
    void faultsInBothVpnsStayApart() throws ResourceException {
        deploy("missing", "missing", bean -> {});
        deploy("hires", "maxSession", bean -> {
            bean.setVpn("other");
            bean.setMaxSession("ten");
        });

        assertThat(status(SHOP, "/ready/default")).isEqualTo(200);
        assertThat(status(OTHER, "/ready/other")).isEqualTo(503);
        assertThat(server.as(SHOP).get("health").text()).contains("missing").doesNotContain("maxSession");
        assertThat(server.as(OTHER).get("health").text()).contains("maxSession").doesNotContain("missing");
        assertThat(server.as(OTHER).get("health/ready").text()).doesNotContain("missing");
    }

    /** Deploys a bean, and waits until the server's health names the fault. */
    private void deploy(String queue, String fault, Consumer<RepriseActivationSpec> properties)
            throws ResourceException {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination(queue);
        properties.accept(spec);
        inbound.activateOrReport(BEAN, spec);
        soon().untilAsserted(() ->
                assertThat(server.as("admin").get("health").text()).contains(fault));
    }

    private void assertUndisturbed(String user, String vpn) {
        assertThat(status(user, "/ready/" + vpn)).isEqualTo(200);
        assertThat(status(user, "")).isEqualTo(200);
        assertThat(server.as(user).get("health").text()).doesNotContain("DOWN");
        assertThat(server.as(user).get(ALARMS).column("alarmName")).isEmpty();
    }

    private int status(String user, String path) {
        return server.as(user).get("health" + path).status();
    }
}
