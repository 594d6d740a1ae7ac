package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.maintenance.Storage;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StorageAlarmTest {
    @Test
    void isRaisedWhenUnneededDataStaysForAMinuteAndClearedWhenItIsDeleted() {
        try (TestVpn broker = TestVpn.start().withoutHistory()) {
            Alarms alarms = new Alarms();
            VpnAlarmMonitor watch = new VpnAlarmMonitor(
                    broker.supervisor,
                    alarms,
                    () -> "",
                    broker.clock,
                    VpnAlarmMonitor.Thresholds.DEFAULTS,
                    new OwnerDirectory());
            broker.publish("unrouted", "x".repeat(2_000_000)).orThrow();
            watch.runOnce();
            assertThat(alarms.activeCount(AlarmCode.STORAGE_NOT_RECLAIMED, "default"))
                    .isZero();

            broker.clock.advance(Duration.ofMinutes(1));
            watch.runOnce();
            assertThat(alarms.activeCount(AlarmCode.STORAGE_NOT_RECLAIMED, "default"))
                    .isOne();

            Storage.assertBound(broker);
            watch.runOnce();
            assertThat(alarms.activeCount(AlarmCode.STORAGE_NOT_RECLAIMED, "default"))
                    .isZero();
        }
    }

    @Test
    void isNotRaisedByTheRecentCommitsOfABusyVpn() {
        StorageAlarm alarm = new StorageAlarm();
        long perSecond = 20_000_000;

        for (int second = 10; second < 300; second++) {
            StorageUsage storage = new StorageUsage(10 * perSecond, 0, second * perSecond);
            assertThat(alarm.check(storage, Instant.ofEpochSecond(second))).isEmpty();
        }
    }
}
