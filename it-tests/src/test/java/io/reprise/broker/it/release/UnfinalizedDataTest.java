package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The features of release 1.0.0 keep working before the upgrade is finalized. */
@Tag("slow")
class UnfinalizedDataTest extends SchemaV22DataTest {
    UnfinalizedDataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump(@TempDir Path folder) throws IOException {
        open(Baseline.DATABASE.lines(Baseline.V22), folder, UpgradePolicy.HOLD, FormatLevel.PREVIOUS);
    }
}
