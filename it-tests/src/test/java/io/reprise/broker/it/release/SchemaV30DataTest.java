package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SchemaV30DataTest extends SchemaV29DataTest {
    SchemaV30DataTest(String vpnName) {
        super(vpnName);
    }

    @BeforeAll
    static void openTheDump() throws IOException {
        open(Release.named("1.4.0").folder());
    }

    @Test
    void keepsTheReserveForSmallQueues() {
        assertThat(administration.vpn().settings().toMap()).containsEntry("spoolReservePercent", 15L);
    }
}
