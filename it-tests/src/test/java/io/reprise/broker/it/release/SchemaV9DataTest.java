package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SchemaV9DataTest extends ReleasedDataTest {
    SchemaV9DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("V9").folder());
    }
}
