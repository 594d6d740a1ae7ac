package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The features of release 1.2.0 keep working before the upgrade is finalized. */
@Tag("slow")
class UnfinalizedV27DataTest extends SchemaV27DataTest {
    UnfinalizedV27DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump(@TempDir Path folder) throws IOException {
        open(Baseline.DATABASE.lines(Baseline.V27), folder, UpgradePolicy.HOLD, FormatLevel.PREVIOUS);
    }
}
