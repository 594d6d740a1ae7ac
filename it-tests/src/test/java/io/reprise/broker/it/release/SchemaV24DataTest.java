package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SchemaV24DataTest extends SchemaV24Checks {
    SchemaV24DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.1.0").folder());
    }
}
