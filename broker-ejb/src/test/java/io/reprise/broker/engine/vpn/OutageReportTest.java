package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageReportTest {
    private final List<String> lines = new ArrayList<>();
    private long second;
    private final OutageReport report = new OutageReport(() -> Instant.ofEpochSecond(second));

    @Test
    void reportsEachMinuteAndEachChangeOfCauseAndCountsEachOutageFromItsStart() {
        observe("", 100);
        observe("refused", 70);
        observe("read-only", 30);
        observe("", 100);
        observe("refused", 61);

        assertThat(lines)
                .containsExactly(
                        "The database has been unavailable for 60 s, retrying: refused",
                        "The database has been unavailable for 70 s, retrying: read-only",
                        "The database has been unavailable for 60 s, retrying: refused");
    }

    private void observe(String fault, int seconds) {
        for (int i = 0; i < seconds; i++, second++) {
            report.observe(fault).ifPresent(lines::add);
        }
    }
}
