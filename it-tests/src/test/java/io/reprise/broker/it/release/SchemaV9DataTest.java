package io.reprise.broker.it.release;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class SchemaV9DataTest extends ReleasedDataTest {
    SchemaV9DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump(@TempDir Path folder) throws IOException {
        open(Baseline.V9, folder);
    }
}
