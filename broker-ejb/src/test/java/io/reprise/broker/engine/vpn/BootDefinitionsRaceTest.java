package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.vpn.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that starts with the server creates its queue while the definitions file is imported. */
class BootDefinitionsRaceTest {
    private static final String JSON = """
            {"definitionsVersion": 1, "msgVpns": [{"msgVpnName": "default", "queues": [{"queueName": "berths", "maxRedelivery": "${env.REPRISE_UNSET:4}"}]}]}""";

    /** The import looks its VPN up before each step, so each run puts the application's change at another step. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void fileIsStillApplied(int changeAtLookup, @TempDir Path folder) throws IOException {
        try (TestVpn broker = TestVpn.start()) {
            AtomicInteger lookups = new AtomicInteger();
            DefaultVpnOnly vpns = new DefaultVpnOnly(() -> {
                if (lookups.incrementAndGet() == changeAtLookup) {
                    broker.createQueue("cranes");
                }
                return broker.supervisor;
            });
            List<HealthCheck> reports = new ArrayList<>();
            BootDefinitions boot = new BootDefinitions(
                    Files.writeString(folder.resolve("port.json"), JSON),
                    OnConflict.MERGE,
                    new EngineDefinitions(vpns, broker.clock),
                    vpn -> BootReadiness.State.READY,
                    reports::add);

            for (int run = 0; run < 3; run++) {
                boot.run();
            }

            assertThat(reports).last().matches(HealthCheck::up);
            assertThat(broker.endpointId("berths")).isPositive();
            assertThat(broker.endpointId("cranes")).isPositive();
        }
    }
}
