package io.reprise.broker.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.TestEngine;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HealthProceduresTest {
    @AutoClose
    private final TestEngine engine = new TestEngine();

    @Test
    void livenessIsUpUnlessACheckFails() {
        assertThat(HealthProcedures.live(List.of()).getName()).isEqualTo("reprise-live");
        assertThat(HealthProcedures.live(List.of()).getStatus()).isEqualTo(Status.UP);
        assertThat(HealthProcedures.live(List.of(new HealthCheck("threads", false, "")))
                        .getStatus())
                .isEqualTo(Status.DOWN);
    }

    @Test
    void isReadyWhenEveryComponentIsUp() {
        HealthCheckResponse ready = ready();

        assertThat(ready.getName()).isEqualTo("reprise-ready");
        assertThat(ready.getStatus()).isEqualTo(Status.UP);
        assertThat(ready.getData().orElseThrow())
                .containsEntry("adapter", "UP")
                .containsEntry("database", "UP")
                .containsEntry("committer.default", "UP");
    }

    @Test
    void failedComponentMakesReadinessDownWithoutDetails() {
        engine.broker().reportHealth(new HealthCheck("database", false, "connection to db.internal refused"));

        assertThat(ready().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready().getData().orElseThrow())
                .containsEntry("adapter", "UP")
                .containsEntry("database", "DOWN");
    }

    @Test
    void isNotReadyWhenAComponentNeverStarted() {
        engine.hideHealth("adapter");

        assertThat(ready().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready().getData().orElseThrow()).containsEntry("adapter", "DOWN");
    }

    @Test
    void isNotReadyWithoutABroker() {
        HealthCheckResponse ready = HealthProcedures.ready(
                List.of(new HealthCheck("broker", false, "the broker is not running in this server")));

        assertThat(ready.getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready.getData()).contains(Map.of("broker", "DOWN"));
    }

    private HealthCheckResponse ready() {
        return HealthProcedures.ready(new BrokerHealth(engine::observed).checks());
    }
}
