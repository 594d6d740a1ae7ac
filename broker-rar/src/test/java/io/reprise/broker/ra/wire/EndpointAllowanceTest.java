package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every new MQTT session, temporary destination and durable subscription of a listener is checked against its user's allowance. */
class EndpointAllowanceTest {
    private final InMemoryBroker engine = InMemoryBroker.start();
    private final WireContext context = new WireContext(
            engine.broker(),
            WireSettings.read(Map.of("reprise.wire.maxEndpointsPerUser", 2)),
            WireHost.plain(Thread::new));
    private final WireClient ann = new WireClient(
            Broker.DEFAULT_VPN, ClientIdentity.inServer("ann"), engine.broker().vpn(Broker.DEFAULT_VPN));

    @AfterEach
    void close() {
        context.threads().stop();
        engine.close();
    }

    @Test
    void followsTheOwnersOfEndpointsOfBothKinds() {
        create(EndpointKind.QUEUE, "a", "ann");
        create(EndpointKind.QUEUE, "b", "bob");
        changeOwner("a", "ann");
        context.requireEndpointAllowance(ann);

        create(EndpointKind.TOPIC_ENDPOINT, "c", "ann");
        assertRefused();

        changeOwner("a", "bob");
        context.requireEndpointAllowance(ann);

        changeOwner("b", "ann");
        engine.reopen(Broker.DEFAULT_VPN);
        assertRefused();

        engine.administration().deleteEndpoint(EndpointKind.QUEUE, "b", -1);
        context.requireEndpointAllowance(ann);
    }

    @Test
    void otherNamesCountOnlyIfTheRealmAcceptsThem() {
        create(EndpointKind.QUEUE, "a", "Ann ");
        create(EndpointKind.QUEUE, "b", "ANN");
        create(EndpointKind.QUEUE, "c", "Accounts");
        ClientIdentity inexact =
                new ClientIdentity("ann", ClientIdentity.IN_SERVER, false, true, List.of("Ann", "accounts"));

        context.requireEndpointAllowance(ann);
        assertThatThrownBy(() -> context.requireEndpointAllowance(new WireClient(ann.vpnName(), inexact, ann.vpn())))
                .hasMessageContaining("owns 3 endpoints");
    }

    @Test
    @Tag("bench")
    void takesNoLongerWithTenTimesTheEndpoints() {
        IntStream.range(0, 100).forEach(i -> create(EndpointKind.QUEUE, "q" + i, "device" + i));
        bestNanos(); // warm-up
        long fewNanos = bestNanos();

        IntStream.range(100, 1_000).forEach(i -> create(EndpointKind.QUEUE, "q" + i, "device" + i));

        assertThat(bestNanos()).isLessThanOrEqualTo(2 * fewNanos);
    }

    private long bestNanos() {
        long bestNanos = Long.MAX_VALUE;
        for (int round = 0; round < 50; round++) {
            long startNanos = System.nanoTime();
            IntStream.range(0, 20).forEach(i -> context.requireEndpointAllowance(ann));
            bestNanos = Math.min(bestNanos, System.nanoTime() - startNanos);
        }
        return bestNanos;
    }

    private void assertRefused() {
        assertThatThrownBy(() -> context.requireEndpointAllowance(ann)).hasMessageContaining("owns 2 endpoints");
    }

    private void create(EndpointKind kind, String name, String owner) {
        engine.administration().createEndpoint(kind, name, ownedBy(kind, owner), List.of());
    }

    private void changeOwner(String queue, String owner) {
        engine.administration().changeEndpoint(EndpointKind.QUEUE, queue, ownedBy(EndpointKind.QUEUE, owner), -1);
    }

    private static EndpointSettings ownedBy(EndpointKind kind, String owner) {
        return EndpointSettings.clientCreated(kind).with(EndpointAttributes.OWNER, owner);
    }
}
