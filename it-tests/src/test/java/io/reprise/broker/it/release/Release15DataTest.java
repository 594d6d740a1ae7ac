package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Release 1.5.0 has the schema and the format level of 1.4.0. */
@Tag("slow")
class Release15DataTest extends SchemaV30DataTest {
    Release15DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.5.0").folder());
    }
}
