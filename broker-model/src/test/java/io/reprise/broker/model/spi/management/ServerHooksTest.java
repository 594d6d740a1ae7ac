package io.reprise.broker.model.spi.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.AlarmCode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerHooksTest {
    private final Alarms alarms = new Alarms();
    private final ServerHooks hooks = new ServerHooks(alarms, InstantSource.fixed(Instant.EPOCH));

    @Test
    void theAlarmNamesTheHookItsDependentsAndTheCauseUntilACheckPasses() {
        hooks.check(ServerHook.HTTP_UPGRADE, () -> {
            throw new NoClassDefFoundError("ListenerRegistry");
        });

        assertThat(alarms.list()).singleElement().satisfies(alarm -> {
            assertThat(alarm.subject()).isEqualTo("http-upgrade");
            assertThat(alarm.detail()).contains("core clients on the HTTP ports", "ListenerRegistry");
        });

        hooks.check(ServerHook.HTTP_UPGRADE, () -> {});

        assertThat(alarms.activeCount(AlarmCode.SERVER_HOOK_FAILED, "default")).isZero();
        assertThat(hooks.results()).isEqualTo(Map.of("http-upgrade", "ok"));
    }
}
