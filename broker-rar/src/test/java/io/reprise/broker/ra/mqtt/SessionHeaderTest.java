package io.reprise.broker.ra.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionHeaderTest {
    @Test
    void keepsTheAliasesThatRestrictAWill() {
        SessionHeader header = header("till", "desk");

        assertThat(SessionHeader.decode(header.encode())).isEqualTo(header);
        assertThat(header.encode()).startsWith(header().encode());
    }

    private static SessionHeader header(String... aliases) {
        return new SessionHeader(
                new ClientIdentity("checkout", ClientIdentity.IN_SERVER, false, true, List.of(aliases)), true, 60, 7);
    }
}
