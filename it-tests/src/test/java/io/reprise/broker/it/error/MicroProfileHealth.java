package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.DedicatedServer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

/** Checks what a server with MicroProfile Health reports of the broker on its management port. */
record MicroProfileHealth(DedicatedServer dedicated) {

    void assertUp() throws IOException, InterruptedException {
        assertThat(checkStates(getHealth("live"), 200)).containsExactly("reprise-live UP");
        assertThat(checkStates(getHealth("ready"), 200)).contains("reprise-ready UP");
        assertThat(readinessData(getHealth("ready")))
                .isEqualTo("{\"adapter\":\"UP\",\"committer.default\":\"UP\",\"database\":\"UP\"}");
    }

    void assertDatabaseDown() throws IOException, InterruptedException {
        // The check of the VPN's commit thread may fail before the database's does.
        await("readiness to name the database")
                .atMost(DedicatedServer.TIMEOUT)
                .until(() -> readinessData(getHealth("ready")).contains("\"database\":\"DOWN\""));
        assertThat(checkStates(getHealth("live"), 200)).containsExactly("reprise-live UP");
        assertThat(checkStates(getHealth("ready"), 503)).contains("reprise-ready DOWN");
        assertThat(readinessData(getHealth("ready"))).contains("\"adapter\":\"UP\"");
    }

    void assertAbsent() throws IOException, InterruptedException {
        assertThat(getHealth("live").body()).doesNotContain("reprise-live");
        assertThat(getHealth("ready").body()).doesNotContain("reprise-ready");
    }

    private HttpResponse<String> getHealth(String kind) throws IOException, InterruptedException {
        URI health = URI.create("http://127.0.0.1:" + dedicated.server().managementPort() + "/health/" + kind);
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(health).build(), BodyHandlers.ofString());
    }

    /** Asserts the response's status, and returns the name and state of each health check. */
    private static List<String> checkStates(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return checks(response).stream()
                .map(check -> check.getString("name") + " " + check.getString("status"))
                .toList();
    }

    /** Returns the components of the broker's readiness check. */
    private static String readinessData(HttpResponse<String> response) {
        return checks(response).stream()
                .filter(check -> check.getString("name").equals("reprise-ready"))
                .map(check -> check.getJsonObject("data").toString())
                .findFirst()
                .orElseThrow();
    }

    private static List<JsonObject> checks(HttpResponse<String> response) {
        return Json.createReader(new StringReader(response.body()))
                .readObject()
                .getJsonArray("checks")
                .getValuesAs(JsonObject.class);
    }
}
