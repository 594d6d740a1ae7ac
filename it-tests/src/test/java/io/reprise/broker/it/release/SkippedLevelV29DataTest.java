package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Release 1.3.0 still held this database at level 4, and the current broker raises it straight to the latest. */
@Tag("slow")
class SkippedLevelV29DataTest extends SchemaV27Checks {
    SkippedLevelV29DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(
                Baseline.HELD_DATABASE.lines(Release.named("1.3.0").folder()),
                UpgradePolicy.AUTOMATIC,
                FormatLevel.LATEST);
    }
}
