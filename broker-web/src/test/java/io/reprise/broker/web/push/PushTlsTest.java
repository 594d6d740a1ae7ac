package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that messages are posted to an HTTPS target only if its certificate is valid. */
class PushTlsTest extends PushFixture {
    private static final String STORE = "javax.net.ssl.trustStore";
    private static final String PASSWORD = "javax.net.ssl.trustStorePassword";
    private static final int TLS_HANDSHAKE = 22;

    @TempDir
    private static Path folder;

    private static Certificates certificates;

    @BeforeAll
    static void makeCertificates() {
        certificates = new Certificates(folder);
        certificates.issue("named", "dns:hooks.example");
        certificates.issue("addressed", "ip:127.0.0.1");
        certificates.issue("over", "dns:hooks.example", "-startdate", "-10d", "-validity", "5");
        certificates.selfSign("stranger", "dns:hooks.example,ip:127.0.0.1");
        System.setProperty(STORE, certificates.trustStore().toString());
        System.setProperty(PASSWORD, certificates.password());
    }

    @AfterAll
    static void restoreTrustStore() {
        System.clearProperty(STORE);
        System.clearProperty(PASSWORD);
    }

    @ParameterizedTest
    @CsvSource({"named, hooks.example", "addressed, 127.0.0.1"})
    void postsToATargetWithATrustedMatchingCertificate(String certificate, String host) {
        try (WebHook target = new WebHook(certificates.serverContext(certificate))) {
            queue.put(text("an order"));
            queue.put(text("another"));
            configure(target.port(), Map.of("remoteHost", host, "tlsEnabled", true));

            start("127.0.0.1", PushTlsTest::resolveToLoopback);

            eventually(() -> settled().size() == 2);
            assertThat(settled()).containsExactly("accepted 1", "accepted 2");
            assertThat(target.requests().get(0).header("Host")).startsWith(host + ":");
            assertThat(statistics(CONSUMER).failedMsgs() + statistics(CONSUMER).unreachedMsgs())
                    .isZero();
        }
    }

    private static InetAddress[] resolveToLoopback(String host) throws UnknownHostException {
        return new InetAddress[] {InetAddress.getByName("127.0.0.1")};
    }

    @ParameterizedTest
    @CsvSource({
        "stranger,  hooks.example", // untrusted issuer
        "named,     other.example", // wrong host name
        "named,     hooks.example.com",
        "named,     sub.hooks.example",
        "named,     127.0.0.1",
        "addressed, hooks.example",
        "over,      hooks.example", // expired
    })
    void sendsNothingToATargetWithAnInvalidCertificate(String certificate, String host) {
        try (WebHook target = new WebHook(certificates.serverContext(certificate))) {
            queue.put(text("an order"));
            configure(target.port(), Map.of("remoteHost", host, "tlsEnabled", true));

            start("127.0.0.1", PushTlsTest::resolveToLoopback);

            retryUntil(() -> statistics(CONSUMER).unreachedMsgs() >= 2);
            assertThat(target.requests()).isEmpty();
            assertThat(settled()).as("uncounted").containsOnly("returned 1");
            assertThat(statistics(CONSUMER).failedMsgs()).isZero();
            assertThat(statistics(CONSUMER).lastFailureReason()).startsWith("no connection: ");
            assertThat(isAlarmActive()).isTrue();
        }
    }

    @Test
    void doesNotFallBackToPlainHttp() throws IOException {
        try (ServerSocket plain = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            queue.put(text("an order"));
            configure(plain.getLocalPort(), Map.of("tlsEnabled", true, "maxPostWaitTime", 1L));
            start("127.0.0.1");

            try (Socket refusing = plain.accept()) {
                assertThat(refusing.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
                refusing.getOutputStream().write("HTTP/1.1 400 Bad\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
            eventually(() -> settled().size() == 1);
            advanceSeconds(1);
            try (Socket silent = plain.accept()) {
                assertThat(silent.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
                advanceSeconds(1);
                eventually(() -> settled().size() == 2);
            }

            assertThat(statistics(CONSUMER).unreachedMsgs()).isEqualTo(2);
            assertThat(settled()).containsOnly("returned 1");
        }
    }

    @Test
    void plainHttpToAnHttpsTargetIsAFailedAttempt() {
        try (WebHook target = new WebHook(certificates.serverContext("addressed"))) {
            queue.put(text("an order"));
            configure(target.port(), Map.of());

            start("127.0.0.1");

            eventually(() -> queue.events().contains("failed 1"));
            pushing.stop();
            assertThat(target.requests()).isEmpty();
        }
    }
}
