package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.DedicatedServer;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the responses during a database outage, a restart, a suspension and a redeployment, and after another broker has taken over. Callers
 * must get the catalogue's temporary errors in time and with {@code Retry-After}, and rejected requests must have no effect.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageErrorsIT {
    private static final String VPN = "SEMP/v2/config/msgVpns/default";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/queues/";
    private static final String REST = "rest/v1/default/";

    /** The error codes which mean that the failure is temporary and that the request had no effect. */
    private static final Set<String> TEMPORARY_ERRORS = slugs(
            ErrorCode.VPN_DOWN,
            ErrorCode.VPN_STARTING,
            ErrorCode.DATABASE_UNAVAILABLE,
            ErrorCode.BACK_PRESSURE,
            ErrorCode.STEPPED_DOWN,
            ErrorCode.NOT_STORED);

    private static final String UNKNOWN = ErrorCode.OUTCOME_UNKNOWN.slug();

    /** Runs each request on its own thread, because some wait for the publish timeout before they fail. */
    private static final Executor THREAD_PER_TASK = task -> new Thread(task, "asks").start();

    private static DedicatedServer dedicated;
    private static MicroProfileHealth health;

    private static Set<String> slugs(ErrorCode... codes) {
        return Arrays.stream(codes).map(ErrorCode::slug).collect(Collectors.toSet());
    }

    @BeforeAll
    static void start() {
        dedicated =
                DedicatedServer.start("outage", ServerConfiguration.reprise().withMicroProfileHealth());
        health = new MicroProfileHealth(dedicated);
    }

    @AfterAll
    static void stop() {
        dedicated.close();
    }

    @Test
    @Order(1)
    void databaseOutageIsReportedAndChangesDuringItHaveNoEffect() throws Exception {
        health.assertUp();
        ok(api().json("PUT", VPN + "/queues/outage", "{'ingressEnabled':true,'egressEnabled':true}"));
        ok(sendAsClient());
        String consumer = prepare();

        dedicated.database().kill();
        List<CompletableFuture<ApiResponse>> earlySends = Stream.generate(
                        () -> CompletableFuture.supplyAsync(OutageErrorsIT::sendAsClient, THREAD_PER_TASK))
                .limit(4)
                .toList();
        assertOutageIsReported();
        Map<String, ApiResponse> responses = sendAllChanges(consumer);
        dedicated.database().start();
        dedicated.awaitReady();

        assertRefused(responses, Set.of("receive"));
        assertThat(responses.get("create queue").sempError()).contains("NOT_ALLOWED");
        assertNothingHappened(responses, consumer);
        assertRecovered(earlySends.stream().map(send -> send.join().status()).toList());
    }

    private static void assertOutageIsReported() throws Exception {
        Api monitor = Api.at(dedicated.server().httpUri(), SuiteUsers.MONITOR);
        await("readiness to say so")
                .atMost(DedicatedServer.TIMEOUT)
                .until(() -> monitor.get("health/ready").status() == 503);
        awaitStatus("outage +unavailable");
        awaitStatus("database-away\\s+Severity: +critical");
        health.assertDatabaseDown();
        ok(api().anonymous().get("health/live"));
    }

    /** Takes the HTTP statuses of the sends that began as the database was killed. */
    private static void assertRecovered(List<Integer> statuses) throws Exception {
        api().delete("SEMP/v2/config/msgVpns/impossible");
        health.assertUp();
        ok(sendAsClient());
        awaitStatus("outage +no-consumer");
        assertThat(statuses).isSubsetOf(200, 503, 504);
        int stored = 2 + Collections.frequency(statuses, 200);
        assertThat(depth("outage")).isBetween(stored, stored + Collections.frequency(statuses, 504));
    }

    private static ApiResponse sendAsClient() {
        return Api.at(dedicated.server().httpUri(), SuiteUsers.CLIENT).post(REST + "QUEUE/outage", "text");
    }

    private static void awaitStatus(String pattern) {
        Cli onCall = Cli.at(dedicated.server().httpUri(), SuiteUsers.SUPPORT.name(), SuiteUsers.SUPPORT.password());
        await().atMost(DedicatedServer.TIMEOUT)
                .untilAsserted(() -> assertThat(onCall.run("status").out()).containsPattern(pattern));
    }

    @Test
    void serverStartedWithoutDatabaseRejectsChangesUntilDatabaseIsUp() {
        String consumer = prepare();
        try (BusyPublishers publishers = new BusyPublishers(api())) {
            dedicated.server().stop();
            dedicated.database().stop();
            dedicated.server().startEvenWithErrors();

            ApiResponse live = api().get("health/live");
            ApiResponse ready = api().get("health/ready");
            Map<String, ApiResponse> responses = sendAllChanges(consumer);

            dedicated.database().start();
            dedicated.awaitReady();
            publishers.awaitService();
            assertThat(live.status()).isEqualTo(200);
            assertThat(ready.status()).isEqualTo(503);
            assertRefused(responses, Set.of("receive", "settle"));
            assertThat(code(responses.get("send"))).isIn("vpn-starting", "vpn-down");
            assertNothingHappened(responses, "");
        }
    }

    @Test
    void fencedServerRejectsChangesAndServesAgainOnceOtherBrokerStops() throws SQLException {
        String consumer = prepare();
        dedicated.server().pause();
        killConnections();
        Map<String, ApiResponse> responses;
        try (EmbeddedBroker other = EmbeddedBroker.start(
                dedicated.database().jdbcUrl(),
                dedicated.database().user(),
                dedicated.database().password())) {
            assertThat(other.administration().vpn()).isNotNull();
            dedicated.server().resume();
            responses = sendAll(changesToDefaultVpn(consumer));
            // Until it has become a standby, the server may report only that it no longer serves the VPN.
            await("it to stand by").atMost(DedicatedServer.TIMEOUT).until(() -> reportsSteppedDown(bind()));
            assertThat(api().get("health/ready").status()).isEqualTo(503);
            Map<String, ApiResponse> laterResponses = sendAndBind();
            assertThat(laterResponses.values()).allMatch(OutageErrorsIT::reportsSteppedDown);
            responses.putAll(laterResponses);
        }

        dedicated.awaitReady();
        assertRefused(responses, Set.of("receive", "settle"));
        assertNothingHappened(responses, "");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void suspendedServerAndUndeployedBrokerAnswerInTheErrorFormatOfTheApi() throws Exception {
        ServerManagement management = dedicated.server().management();
        try (BusyPublishers publishers = new BusyPublishers(api())) {
            management.call(Operations.createOperation("suspend"));
            publishers.assertUnavailable();
            assertBrowsersAreAskedToRetry();
            management.call(Operations.createOperation("resume"));
            publishers.awaitService();

            management.undeploy(BrokerEar.NAME);
            publishers.assertUnavailable();
            assertThat(api().atServerRoot().get("reprise-other").status()).isEqualTo(404);
            assertBrowsersAreAskedToRetry();
            health.assertAbsent();
            management.deploy(BrokerEar.file());
            publishers.awaitService();
        }
    }

    private static void assertBrowsersAreAskedToRetry() {
        ApiResponse answer = api().get("rest/subscribe?subject=a", "Accept", "text/event-stream");
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo(": vpn-down\nretry: 1000\n");
        assertThat(api().get("rest/subscribe?subject=a").status()).isEqualTo(503);
    }

    private static Api api() {
        return dedicated.api();
    }

    /** Creates the queues that the requests use, and returns a consumer that holds one unsettled message. */
    private static String prepare() {
        api().delete("SEMP/v2/config/msgVpns/impossible");
        api().delete(VPN + "/queues/impossible");
        for (String queue : List.of("sent", "chunked", "kept", "held")) {
            api().delete(VPN + "/queues/" + queue);
            ok(api().json("PUT", VPN + "/queues/" + queue, "{'ingressEnabled':true,'egressEnabled':true}"));
        }
        ok(api().post(REST + "QUEUE/held", "one", "Content-Type", "text/plain"));
        ApiResponse created =
                api().json("POST", REST + "QUEUE/held/consumers", "{'idleTimeout':'PT1H','prefetch':'none'}");
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        String consumer = REST + "QUEUE/held/consumers/" + created.json().getString("consumerId");
        assertThat(api().json("POST", consumer + "/messages", "{}").text()).contains("\"body\":\"one\"");
        // Sent after the first message was received, so that this commit also stores that message's delivery count.
        ok(api().post(REST + "QUEUE/kept", "stays", "Content-Type", "text/plain"));
        return consumer;
    }

    private static Map<String, ApiResponse> sendAllChanges(String consumer) {
        Map<String, Supplier<ApiResponse>> requests = changesToDefaultVpn(consumer);
        requests.put("create VPN", () -> api().json("PUT", "SEMP/v2/config/msgVpns/impossible", "{}"));
        return sendAll(requests);
    }

    /**
     * Returns the requests that must be rejected. Creating a VPN is left out: a server that has lost its VPN to another
     * broker may still do that, and is then ready because it serves the new VPN.
     */
    private static Map<String, Supplier<ApiResponse>> changesToDefaultVpn(String consumer) {
        Map<String, Supplier<ApiResponse>> requests = new LinkedHashMap<>();
        requests.put("send", () -> api().post(REST + "QUEUE/sent", "during"));
        requests.put("send large", () -> api().post(REST + "QUEUE/chunked", "x".repeat(400_000)));
        requests.put("settle", () -> api().json("POST", consumer + "/settlements", "{'accept':['1']}"));
        requests.put("receive", () -> api().json("POST", consumer + "/messages", "{'wait':'PT0S'}"));
        requests.put("create queue", () -> api().json("POST", VPN + "/queues", "{'queueName':'impossible'}"));
        requests.put("change queue", () -> api().json("PATCH", VPN + "/queues/kept", "{'maxBindCount':7}"));
        requests.put("delete queue", () -> api().delete(VPN + "/queues/kept"));
        requests.put(
                "delete messages",
                () -> api().json("PUT", "SEMP/v2/action/msgVpns/default/queues/kept/deleteMsgs", "{}"));
        return requests;
    }

    /** Sends the requests concurrently, and returns the responses by name. */
    private static Map<String, ApiResponse> sendAll(Map<String, Supplier<ApiResponse>> requests) {
        Map<String, CompletableFuture<ApiResponse>> pending = new LinkedHashMap<>();
        requests.forEach((name, request) -> pending.put(name, CompletableFuture.supplyAsync(request, THREAD_PER_TASK)));
        Map<String, ApiResponse> responses = new LinkedHashMap<>();
        pending.forEach((name, response) -> responses.put(name, response.join()));
        return responses;
    }

    private static Map<String, ApiResponse> sendAndBind() {
        return Map.of("send again", api().post(REST + "QUEUE/sent", "again"), "bind", bind());
    }

    private static ApiResponse bind() {
        return api().json("POST", REST + "QUEUE/sent/consumers", "{}");
    }

    private static boolean reportsSteppedDown(ApiResponse response) {
        return response.text().contains(ErrorCode.STEPPED_DOWN.slug());
    }

    private static void ok(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    /** Returns the error code of a problem document, or an empty string for another response. */
    private static String code(ApiResponse response) {
        JsonObject json = response.json();
        return json.getString("code", "");
    }

    private static void assertRefused(Map<String, ApiResponse> responses, Set<String> exempt) {
        List<String> descriptions = new ArrayList<>();
        responses.forEach((name, response) -> descriptions.add(
                name + ": " + response.status() + " " + response.header("Retry-After") + " " + response.text()));
        responses.forEach((name, response) -> {
            if (!exempt.contains(name)) {
                assertThat(response.status())
                        .as(String.join("\n", descriptions))
                        .isIn(503, 504);
            }
            assertThat(response.status()).as(String.join("\n", descriptions)).isNotEqualTo(500);
            assertThat(response.header("Retry-After").isEmpty())
                    .as(name + " in " + descriptions)
                    .isEqualTo(response.status() != 503);
            if (response.header("Content-Type").startsWith("application/problem+json") && !exempt.contains(name)) {
                assertThat(code(response))
                        .as(response.text())
                        .isIn(response.status() == 503 ? TEMPORARY_ERRORS : Set.of(UNKNOWN));
            }
        });
    }

    private static void assertNothingHappened(Map<String, ApiResponse> responses, String consumer) {
        assertThat(depth("sent"))
                .isBetween(0, unknownOutcomes(responses, "send") + unknownOutcomes(responses, "send again"));
        assertThat(depth("chunked")).isBetween(0, unknownOutcomes(responses, "send large"));
        boolean deletionUnknown =
                unknownOutcomes(responses, "delete queue") + unknownOutcomes(responses, "delete messages") > 0;
        if (!deletionUnknown) {
            assertThat(depth("kept")).isEqualTo(1);
        }
        if (unknownOutcomes(responses, "change queue") == 0 && !deletionUnknown) {
            assertThat(api().get(VPN + "/queues/kept").data().getInt("maxBindCount"))
                    .isNotEqualTo(7);
        }
        if (unknownOutcomes(responses, "create queue") == 0) {
            assertThat(api().get(VPN + "/queues/impossible").status()).isEqualTo(400);
        }
        if (responses.containsKey("create VPN") && unknownOutcomes(responses, "create VPN") == 0) {
            assertThat(api().get("SEMP/v2/config/msgVpns/impossible").status()).isEqualTo(400);
        }
        if (responses.get("settle").status() == 200 || unknownOutcomes(responses, "settle") > 0) {
            return;
        }
        if (!consumer.isEmpty()) {
            api().delete(consumer);
        }
        assertRedelivered();
    }

    /** Asserts that the unacknowledged message is delivered again, marked as redelivered. */
    private static void assertRedelivered() {
        assertThat(depth("held")).isEqualTo(1);
        ApiResponse created = api().json("POST", REST + "QUEUE/held/consumers", "{}");
        String consumer = REST + "QUEUE/held/consumers/" + created.json().getString("consumerId");
        ApiResponse redelivery = api().json("POST", consumer + "/messages", "{'wait':'PT1M'}");
        assertThat(redelivery.text()).contains("\"body\":\"one\"", "\"deliveryCount\":2", "\"redelivered\":true");
        api().delete(consumer);
    }

    private static int unknownOutcomes(Map<String, ApiResponse> responses, String name) {
        ApiResponse response = responses.get(name);
        return response != null && response.status() == 504 ? 1 : 0;
    }

    private static int depth(String queue) {
        return api().get(MONITOR + queue).data().getInt("spooledMsgCount");
    }

    /**
     * Simulates the loss of the paused server's machine by killing its database connections, which releases its locks.
     */
    private static void killConnections() throws SQLException {
        try (Connection connection = dedicated.database().connect();
                Statement statement = connection.createStatement()) {
            List<Long> connectionIds = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(
                    "SELECT ID FROM information_schema.PROCESSLIST WHERE USER = 'reprise' AND ID <> CONNECTION_ID()")) {
                while (rows.next()) {
                    connectionIds.add(rows.getLong(1));
                }
            }
            for (long connectionId : connectionIds) {
                statement.execute("KILL " + connectionId);
            }
        }
    }
}
