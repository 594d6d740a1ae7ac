package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SchemaV12DataTest extends SchemaV12Checks {
    SchemaV12DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("V12").folder());
    }
}
