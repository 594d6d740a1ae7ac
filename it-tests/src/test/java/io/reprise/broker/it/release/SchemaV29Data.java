package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.DEFAULTS;
import static io.reprise.broker.it.release.SampleData.message;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.VpnAttributes;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;

/** The part of {@link SampleData} that needs format level 5. {@link SchemaV29DataTest} checks it. */
record SchemaV29Data(SampleData data) {
    static final String PAGED_VPN = "paged";

    /** One segment of the index covers 8,192 commits. */
    static final int COMMITS = 8_800;

    /** A queue holds the message of every thousandth commit. */
    static final int HELD_INTERVAL = 1_000;

    void write() {
        data.administration.changeVpn(
                data.administration.vpn().settings().with(VpnAttributes.MAX_SNAPSHOT_USAGE, 7L), -1);
    }

    /** Fills an empty VPN until a segment of its index is stored. */
    void writePagedLog(Statement sql) {
        data.createReplayLog();
        data.createQueue("held", DEFAULTS);
        for (int i = 0; i < COMMITS; i++) {
            data.publish(message(i % HELD_INTERVAL == 0 ? "held/1" : "logged/1", Integer.toString(i)));
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            try (ResultSet segments = sql.executeQuery("SELECT 1 FROM entry_segment")) {
                return segments.next();
            }
        });
    }
}
