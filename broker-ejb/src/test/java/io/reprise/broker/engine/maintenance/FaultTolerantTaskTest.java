package io.reprise.broker.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultTolerantTaskTest {
    private static final RuntimeException REFUSED = new StoreUnavailableException("refused", new SQLException());

    private final Logger logger = Logger.getLogger(FaultTolerantTask.class.getName());
    private final List<String> lines = new ArrayList<>();
    private RuntimeException failure = REFUSED;
    private String databaseFault = "";
    private final FaultTolerantTask task = new FaultTolerantTask(
            "sample",
            () -> {
                throw failure;
            },
            () -> databaseFault);

    @BeforeEach
    void captureLog() {
        logger.setFilter(line -> !line.getMessage().startsWith("sample") || !lines.add(line.getMessage()));
    }

    @AfterEach
    void restoreLog() {
        logger.setFilter(null);
    }

    @Test
    void doesNotLogADatabaseOutageEvenIfItNoticesItBeforeTheAlarm() {
        fail(REFUSED, 5);
        fail(new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "no answer"), 1);
        databaseFault = "refused";
        fail(REFUSED, 100);
        fail(new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "no answer"), 100);

        assertThat(lines).isEmpty();
        assertThat(task.lastFailure()).endsWith("no answer");
    }

    @Test
    void doesNotLogAnOutageThatBeginsBeforeItHasSucceededAfterTheLast() {
        databaseFault = "read-only";
        fail(REFUSED, 100);
        databaseFault = "";
        fail(REFUSED, 1);
        databaseFault = "refused";
        fail(REFUSED, 100);

        assertThat(lines).isEmpty();
    }

    @Test
    void logsADatabaseFailureOnceIfItOutlastsTheOutage() {
        databaseFault = "refused";
        fail(REFUSED, 100);
        databaseFault = "";
        fail(REFUSED, 100);

        assertThat(lines).singleElement().asString().endsWith("refused");
    }

    @Test
    void logsThatItsVpnIsDownOnlyIfThatOutlastsAStop() {
        BrokerException down = new BrokerException(ErrorCode.VPN_DOWN, "VPN 'default' is stopping");
        fail(down, 3);
        assertThat(lines).isEmpty();

        fail(down, 100);
        assertThat(lines).singleElement().asString().endsWith("is stopping");
    }

    @Test
    void logsAProgrammingErrorOnceEvenDuringAnOutage() {
        databaseFault = "refused";
        fail(new IllegalStateException("broken"), 100);

        assertThat(lines).singleElement().asString().endsWith("broken");
    }

    private void fail(RuntimeException cause, int runs) {
        failure = cause;
        for (int i = 0; i < runs; i++) {
            task.run();
        }
    }

    @Test
    void watchedTaskRaisesItsAlarmOnlyOutsideAnOutage() {
        Alarms alarms = new Alarms();
        SettableClock clock = new SettableClock();
        String[] outage = {"no database"};
        Runnable watched = new TaskAlarm(alarms, "default", clock, () -> outage[0])
                .watching(new FaultTolerantTask("discovery", () -> {
                    throw new IllegalStateException("broken");
                }));

        for (String fault : List.of("no database", "no database", "", "")) {
            assertThat(alarms.list()).isEmpty();
            outage[0] = fault;
            watched.run();
            clock.advance(Duration.ofMinutes(1));
        }

        assertThat(alarms.list()).singleElement().asString().contains("TASK_FAILING", "discovery", "broken");
    }

    @Test
    void alarmOfATaskThatNoLongerRunsIsCleared() {
        Alarms alarms = new Alarms();
        SettableClock clock = new SettableClock();
        TaskAlarm alarm = new TaskAlarm(alarms, "default", clock, () -> "");
        alarm.observeAll(Map.of("expiry", "broken"));
        clock.advance(Duration.ofMinutes(1));
        alarm.observeAll(Map.of("expiry", "broken"));
        assertThat(alarms.isActive(AlarmCode.TASK_FAILING, "default", "expiry")).isTrue();

        alarm.observeAll(Map.of());

        assertThat(alarms.isActive(AlarmCode.TASK_FAILING, "default", "expiry")).isFalse();
    }
}
