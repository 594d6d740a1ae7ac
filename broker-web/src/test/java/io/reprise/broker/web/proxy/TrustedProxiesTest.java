package io.reprise.broker.web.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
    private final TrustedProxies proxies =
            TrustedProxies.read(Map.of(TrustedProxies.NAME, " 127.0.0.1, 10.0.0.0/8 ::1,"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    192.0.2.9 | 192.0.2.1                     | 192.0.2.9
    192.0.2.9 | nonsense                      | 192.0.2.9
    127.0.0.1 | ''                            | 127.0.0.1
    127.0.0.1 | nonsense, 10.0.0.1, 192.0.2.1 | 192.0.2.1
    ::1       | 192.0.2.1:4711,10.2.3.4       | 192.0.2.1
    127.0.0.1 | 10.0.0.7                      | 10.0.0.7
    127.0.0.1 | [2001:db8::1]:443             | 2001:db8::1
    127.0.0.1 | 2001:DB8::1                   | 2001:db8::1
    127.0.0.1 | ::ffff:192.0.2.1              | 192.0.2.1
    """)
    void believesOnlyWhatTrustedProxiesWrote(String peer, String header, String client) throws UnknownHostException {
        assertThat(proxies.client(InetAddress.getByName(peer), header)).isEqualTo(InetAddress.getByName(client));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "localhost", "10.0.0.0/8", "300.1.1.1", "7"})
    void unreadableClientDoesNotGetTheProxysAddress(String header) {
        assertThatThrownBy(() -> proxies.client(InetAddress.getLoopbackAddress(), header))
                .hasMessageContaining("X-Forwarded-For");
    }

    @Test
    void hostNameInTheSettingIsRefused() {
        assertThatThrownBy(() -> TrustedProxies.read(Map.of(TrustedProxies.NAME, "localhost")))
                .hasMessageContainingAll(TrustedProxies.NAME, "localhost");
    }
}
