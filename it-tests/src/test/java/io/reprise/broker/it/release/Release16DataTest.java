package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Release 1.6.0 has the schema and the format level of 1.4.0. */
@Tag("slow")
class Release16DataTest extends SchemaV30DataTest {
    Release16DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.6.0").folder());
    }
}
