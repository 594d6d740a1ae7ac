package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A VPN without history, with a queue for large messages and one for small ones. */
abstract class DiskBoundFixture {
    /** A body size that is stored in the entry itself. */
    static final int INLINE = 200_000;

    /** A body size that is uploaded, together with the rest of its transaction. */
    static final int UPLOADED = 400_000;

    static final int ROUNDS = 10;

    TestVpn broker = TestVpn.start().withoutHistory();

    @BeforeEach
    void createQueues() {
        broker.createQueue("documents", "documents");
        broker.createQueue("notes", "notes");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    final void commitRounds(IntFunction<WorkUnit> unit) {
        for (int i = 0; i < ROUNDS; i++) {
            broker.vpn.commit(unit.apply(i)).orThrow();
        }
    }

    static ReplayLogSettings replayLog() {
        return ReplayLogSettings.DEFAULTS
                .with(ReplayLogAttributes.MAX_SPOOL_USAGE, 100L)
                .with(ReplayLogAttributes.INGRESS_ENABLED, true)
                .with(ReplayLogAttributes.EGRESS_ENABLED, true);
    }
}
