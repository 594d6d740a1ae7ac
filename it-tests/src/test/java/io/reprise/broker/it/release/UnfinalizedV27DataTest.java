package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The features of release 1.2.0 keep working before the upgrade is finalized. */
@Tag("slow")
class UnfinalizedV27DataTest extends SchemaV27Checks {
    UnfinalizedV27DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Baseline.DATABASE.lines(Release.named("1.2.0").folder()), UpgradePolicy.HOLD, FormatLevel.FIVE);
    }
}
