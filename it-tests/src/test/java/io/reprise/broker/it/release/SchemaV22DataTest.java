package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SchemaV22DataTest extends SchemaV22Checks {
    SchemaV22DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.0.0").folder());
    }
}
