package io.reprise.broker.model.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.EventCode;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the list of alarms, and checks that docs/reference/events.md is current. */
class EventsDocumentTest {
    @Test
    void documentIsCurrent() {
        MarkdownTable alarms = new MarkdownTable("Alarm", "Severity", "Of", "Meaning", "What to do");
        for (AlarmCode code : AlarmCode.values()) {
            alarms.row("`" + code.slug() + "`", code.severity().slug(), code.of(), code.text(), code.whatToDo());
        }
        MarkdownTable events = new MarkdownTable("Event", "Meaning");
        for (EventCode code : EventCode.values()) {
            events.row("`" + code.slug() + "`", code.text());
        }
        CheckedInDocument.named("reference/events.md").assertContentEquals("""
                # Events and alarms

                Generated from `EventCode` and `AlarmCode`; do not edit. Alarms and event counts are kept in memory on
                each server, and reset by a restart.

                ## Alarms

                An alarm is a condition that needs attention. `monitor/alarms` and `monitor/msgVpns/{vpn}/alarms` list the
                active alarms and the last 100 cleared ones. Raising and clearing an alarm each log a line `[alarm <name>]`. The gauge
                `reprise_alarms{vpn,alarm}` counts the active ones.

                """ + alarms + """

                        ## Events

                        Each event logs a line `[event <name>]` and increments `reprise_events_total{vpn,event}`.

                        """ + events);
    }

    @Test
    void alarmKeepsItsStartTimeAndIsListedAfterItClears() {
        Alarms alarms = new Alarms();
        alarms.set(AlarmCode.MESSAGES_HELD, "v", Map.of("queue 'q'", "1"), Instant.ofEpochSecond(1));
        alarms.set(AlarmCode.MESSAGES_HELD, "v", Map.of("queue 'q'", "2"), Instant.ofEpochSecond(2));
        assertThat(alarms.activeCount(AlarmCode.MESSAGES_HELD, "v")).isEqualTo(1);

        alarms.set(AlarmCode.MESSAGES_HELD, "v", Map.of(), Instant.ofEpochSecond(3));

        assertThat(alarms.activeCount(AlarmCode.MESSAGES_HELD, "v")).isZero();
        assertThat(alarms.list("v"))
                .containsExactly(new AlarmView(
                        AlarmCode.MESSAGES_HELD,
                        "v",
                        "queue 'q'",
                        "2",
                        "2",
                        Instant.ofEpochSecond(1),
                        Optional.of(Instant.ofEpochSecond(3))));
        assertThat(alarms.list("other")).isEmpty();
    }
}
