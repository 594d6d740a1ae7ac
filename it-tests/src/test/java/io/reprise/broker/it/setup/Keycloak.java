package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.ProcessSpec;
import io.reprise.broker.it.server.ApplicationUser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Keycloak on a loopback port, with the realm of {@code logins/shop-realm.json}. The profile {@code system} unpacks it. */
final class Keycloak implements AutoCloseable {
    private final int port = FreePort.any();
    private final ChildProcess process;

    /** Starts the server without waiting for it. */
    Keycloak(String consoleUrl) throws IOException {
        Path home = Path.of(System.getProperty("keycloak.home"));
        Files.copy(
                Path.of("src/test/resources/logins/shop-realm.json"),
                Files.createDirectories(home.resolve("data/import")).resolve("shop-realm.json"),
                StandardCopyOption.REPLACE_EXISTING);
        process = ChildProcess.start(new ProcessSpec(
                "Keycloak",
                List.of(
                        home.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--db=dev-mem",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port),
                home,
                Map.of(
                        "CONSOLE_URL",
                        consoleUrl,
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_OPTS",
                        "-Xmx768m " + System.getProperty("test.jit.args", "")),
                Path.of("target", "it", "keycloak.log").toAbsolutePath(),
                line -> line.contains("Listening on:")));
    }

    void awaitReady() {
        assertThat(process.awaitReady(Duration.ofMinutes(4)))
                .as("%s", process.lastLines())
                .isEqualTo(ChildProcess.Readiness.READY);
    }

    String issuer() {
        return "http://127.0.0.1:" + port + "/realms/shop";
    }

    String token(String client, String user) {
        ApiResponse response = api().post(
                        "realms/shop/protocol/openid-connect/token",
                        "grant_type=password&password=secret&client_id=" + client + "&username=" + user,
                        "Content-Type",
                        "application/x-www-form-urlencoded");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response.json().getString("access_token");
    }

    /** Signs all later tokens with a new key. */
    void rotateKey() {
        ApiResponse response = api().json(
                        "POST",
                        "admin/realms/shop/components",
                        "{'name':'next','providerId':'rsa-generated','providerType':'org.keycloak.keys.KeyProvider','config':{'priority':['200']}}",
                        "Authorization",
                        "Bearer " + token("shop", "olga"));
        assertThat(response.status()).as(response.text()).isEqualTo(201);
    }

    private Api api() {
        return Api.at(URI.create(issuer()), new ApplicationUser("", "", List.of()))
                .anonymous()
                .atServerRoot();
    }

    @Override
    public void close() {
        process.kill();
    }
}
