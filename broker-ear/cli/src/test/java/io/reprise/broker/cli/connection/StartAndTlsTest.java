package io.reprise.broker.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.reprise.broker.cli.MockBroker;
import io.reprise.broker.cli.Reprise;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command in a JVM of its own, because a JVM sets up TLS only once. */
class StartAndTlsTest {
    private static final String PASSWORD = "changeit";

    @RegisterExtension
    final MockBroker plain = new MockBroker().answerSemp("monitor/msgVpns/default/queues", "[{'queueName':'orders'}]");

    @Test
    void plainHttpDoesNotSetUpTls() throws Exception {
        assertThat(listQueues(plain.url(), 0, "-verbose:class").lines())
                .anyMatch(line -> line.startsWith("orders"))
                .noneMatch(line -> line.contains("sun.security.ssl.SSLContextImpl"));
    }

    @Test
    void httpsNeedsATrustedCertificateForTheHost(@TempDir Path folder) throws Exception {
        Path keys = folder.resolve("keys.p12");
        String[] trust = {"-Djavax.net.ssl.trustStore=" + keys, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD};
        HttpsServer server = startServer(keys);
        int port = server.getAddress().getPort();
        try {
            assertThat(listQueues("https://127.0.0.1:" + port, 0, trust)).contains("orders");
            assertThat(listQueues("https://localhost:" + port, 4, trust))
                    .containsPattern("(?i)match.*localhost|localhost.*match");
            assertThat(MockBroker.runWith(environment("https://127.0.0.1:" + port), 4, "queue list", ""))
                    .contains("PKIX");
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Tag("bench")
    void aShortCommandTakesLessThanASecond() throws Exception {
        List<Duration> times = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            long startNanos = System.nanoTime();
            listQueues(plain.url(), 0);
            times.add(Duration.ofNanos(System.nanoTime() - startNanos));
        }
        times.sort(null);

        System.out.println("queue list against a mock: " + times);
        assertThat(times.get(times.size() / 2)).isLessThan(Duration.ofSeconds(1));
    }

    private static HttpsServer startServer(Path keys)
            throws IOException, InterruptedException, GeneralSecurityException {
        String generate =
                "-genkeypair -keyalg EC -dname CN=broker -ext SAN=ip:127.0.0.1 -storepass " + PASSWORD + " -keystore";
        run("keytool", Stream.concat(Stream.of(generate.split(" ", -1)), Stream.of(keys.toString())), Map.of(), 0);
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 5);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            byte[] body = "{\"data\":[{\"queueName\":\"orders\"}]}".getBytes(UTF_8);
            exchange.getResponseHeaders()
                    .add(
                            BuildInfo.MAJOR_VERSION_HEADER,
                            Integer.toString(BuildInfo.current().majorVersion()));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }

    /** Uses the launcher's JVM options, and these. */
    private static String listQueues(String url, int exitCode, String... options)
            throws IOException, InterruptedException {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Stream<String> command = Stream.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                Reprise.class.getName(),
                "queue",
                "list");
        return run("java", Stream.concat(Stream.of(options), command), environment(url), exitCode);
    }

    private static Map<String, String> environment(String url) {
        return Map.of("REPRISE_URL", url, "REPRISE_TOKEN", "t");
    }

    private static String run(String tool, Stream<String> arguments, Map<String, String> environment, int exitCode)
            throws IOException, InterruptedException {
        String program = Path.of(System.getProperty("java.home"), "bin", tool).toString();
        var builder =
                new ProcessBuilder(Stream.concat(Stream.of(program), arguments).toList()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("REPRISE_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
