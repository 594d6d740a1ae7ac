package io.reprise.broker.it.release;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Release 1.4.0 still held this database at level 5, and the current broker goes on holding it. */
@Tag("slow")
class UnfinalizedV30DataTest extends SchemaV29DataTest {
    UnfinalizedV30DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Baseline.HELD_DATABASE.lines(Release.named("1.4.0").folder()), UpgradePolicy.HOLD, FormatLevel.FIVE);
    }
}
