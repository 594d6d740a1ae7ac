package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the administrator's list of allowed targets cannot be bypassed. */
class ForbiddenTargetsTest extends PushFixture {
    private final ProxySelector originalSelector = ProxySelector.getDefault();
    private final WebHook proxy = new WebHook();

    @AfterEach
    void restore() {
        ProxySelector.setDefault(originalSelector);
        List.of("http.proxyHost", "http.proxyPort", "https.proxyHost", "https.proxyPort")
                .forEach(System::clearProperty);
        proxy.close();
    }

    /** The resolver maps every host to the test's own target. {@code AllowedTargetsTest} covers the other addresses. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.1",
                "127.0.0.01",
                "2130706433",
                "0x7f000001",
                "0x7f.0.0.1",
                "017700000001",
                "localhost",
                "LOCALHOST",
                "hooks.example",
                "::ffff:127.0.0.1",
                "::ffff:7f00:1",
            })
    void loopbackIsRefusedInEveryNotation(String host) {
        queue.put(text("an order"));
        configure(hook.port(), Map.of("remoteHost", host));

        start("0.0.0.0/0,[::/0]" + (host.matches("[a-zA-Z0-9.]*[a-zA-Z][a-zA-Z0-9.]*") ? "," + host : ""), name ->
                new InetAddress[] {InetAddress.getLoopbackAddress()});

        assertThat(statistics(CONSUMER).refusedAttempts()).isPositive();
        assertThat(hook.requests()).isEmpty();
        assertThat(settled()).isEmpty();
    }

    @Test
    void onlyTheAllowedAddressesOfAHostAreTried() {
        queue.put(text("an order"));
        queue.put(text("another"));
        configure(hook.port(), Map.of("remoteHost", "hooks.example"));

        try (WebHook forbidden = hook.onSamePortAt("127.0.0.2")) {
            start("127.0.0.1", host -> new InetAddress[] {
                InetAddress.getByName("127.0.0.2"),
                InetAddress.getByName("127.0.0.1"),
                InetAddress.getByName("127.0.0.2")
            });

            eventually(() -> settled().size() == 2);
            assertThat(settled()).containsExactly("accepted 1", "accepted 2");
            assertThat(forbidden.requests()).isEmpty();
            assertThat(statistics(CONSUMER).unreachedMsgs()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"//OTHER/x", "/@OTHER/", "/a?url=http://OTHER/", "/../../x"})
    void requestPathCannotChangeTheTargetHost(String template) {
        String path = template.replace("OTHER", "127.0.0.1:" + proxy.port());
        queue.put(text("an order"));
        configure(hook.port(), Map.of());
        change(BINDING, Map.of("postRequestTarget", path));

        start("127.0.0.1");

        eventually(() -> settled().contains("accepted 1"));
        assertThat(hook.requests().get(0).path()).isEqualTo(path);
        assertThat(hook.requests().get(0).header("Host")).isEqualTo("127.0.0.1:" + hook.port());
        assertThat(proxy.requests()).isEmpty();
    }

    @Test
    void jvmProxySettingsAreIgnored() {
        System.setProperty("http.proxyHost", "127.0.0.1");
        System.setProperty("http.proxyPort", String.valueOf(proxy.port()));
        ProxySelector.setDefault(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                return List.of(new Proxy(Proxy.Type.HTTP, new java.net.InetSocketAddress("127.0.0.1", proxy.port())));
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, java.io.IOException failure) {
                throw new AssertionError(failure);
            }
        });
        queue.put(text("an order"));
        configure(hook.port(), Map.of());

        start("127.0.0.1");

        eventually(() -> settled().contains("accepted 1"));
        assertThat(hook.requests()).hasSize(1);
        assertThat(proxy.requests()).isEmpty();
    }
}
