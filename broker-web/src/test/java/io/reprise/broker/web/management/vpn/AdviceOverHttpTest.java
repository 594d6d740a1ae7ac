package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.HttpServer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AdviceOverHttpTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void asksForAReplayLogAndThenForARecentRestorePoint() {
        assertThat(advice())
                .contains("no-replay-log", "docs/replay.md#create-a-replay-log")
                .doesNotContain("not-checked");

        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        assertThat(advice()).contains("no-recent-restore-point").doesNotContain("no-replay-log");

        server.broker()
                .replay()
                .restorePoints(Caller.management("default"))
                .create(RestorePointRequest.named("nightly"));
        assertThat(advice()).doesNotContain("no-recent-restore-point");

        server.engine().advance(Duration.ofDays(8));
        assertThat(advice()).contains("no-recent-restore-point");
    }

    @Test
    void oneExceptionRestrictsTheDefaultProfile() {
        assertThat(advice()).contains("open-acl-profile");

        ObjectKind kind = ObjectKind.PUBLISH_TOPIC_EXCEPTION;
        server.broker()
                .administration("default")
                .objects()
                .create(
                        new ObjectName(kind, "default", "secret"),
                        kind.attributes().defaults());

        assertThat(advice()).doesNotContain("open-acl-profile");
    }

    @Test
    void namesOnlyThePlainListenersThatOtherHostsReach() {
        WireRegistry registry = server.broker().shared(WireRegistry.class, WireRegistry::new);
        registry.listenerOpened(new ListenerView(Protocol.AMQP, false, "0.0.0.0", 5672));
        registry.listenerOpened(new ListenerView(Protocol.AMQP, true, "0.0.0.0", 5671));
        registry.listenerOpened(new ListenerView(Protocol.MQTT, false, "::1", 1883));

        assertThat(advice()).containsOnlyOnce("listener-without-tls").contains("amqp://0.0.0.0:5672");
    }

    @Test
    void aCheckThatFailsIsReportedBesideTheOthers() {
        Checklist.of(server.broker()).register("pools", (vpn, report) -> {
            throw new NoSuchFieldException("cm");
        });

        assertThat(advice()).contains("not-checked", "NoSuchFieldException: cm", "no-replay-log");
    }

    @Test
    void anUnknownVpnIsAnError() {
        assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/msgVpns/missing/advice")
                        .text())
                .contains("NOT_FOUND")
                .doesNotContain("adviceName");
    }

    @Test
    void aBrokerOutsideAServerHasNoHooks() {
        assertThat(ServerHooks.of(server.broker()).results()).isEmpty();
    }

    private String advice() {
        return server.as("monitor")
                .get("SEMP/v2/monitor/msgVpns/default/advice?count=100")
                .text();
    }
}
