package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.DedicatedServer;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that errors name the damaged data in the database, and that other data is unaffected (LOG.md L11). */
@Tag("system")
class DamageErrorsIT {
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default/";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";
    private static final String REPAIR = "SEMP/v2/action/msgVpns/default/repairLog";
    private static final String REST = "rest/v1/default/QUEUE/";

    /** Selects the {@code log_entry} row (one commit) that contains a message id. */
    private static final String WHERE_ENTRY_OF_MESSAGE =
            " WHERE vpn = 'default' AND ? BETWEEN first_msg_id AND last_msg_id";

    private static DedicatedServer dedicated;

    @BeforeAll
    static void start() {
        dedicated = DedicatedServer.start("damage");
    }

    @AfterAll
    static void stop() {
        dedicated.close();
    }

    @Test
    void damageCostsOnlyTheMessagesThatItTouches() throws SQLException {
        ok(api().json(
                        "PUT",
                        CONFIG + "replayLogs/all",
                        "{'maxSpoolUsage':5,'ingressEnabled':true,'egressEnabled':true}"));
        ok(api().json("PUT", CONFIG + "queues/bodies", "{'ingressEnabled':true,'egressEnabled':true}"));
        List.of("first", "broken", "last").forEach(text -> ok(send("bodies", text)));
        JsonObject broken = messages(MONITOR + "queues/bodies/msgs")
                .getValuesAs(JsonObject.class)
                .get(1);
        ok(api().json("PATCH", CONFIG + "replayLogs/all", "{'ingressEnabled':false}"));
        ok(api().json("PUT", CONFIG + "queues/heads", "{'ingressEnabled':true,'egressEnabled':true}"));
        List.of("lost", "kept").forEach(text -> ok(send("heads", text)));
        JsonObject lost = messages(MONITOR + "queues/heads/msgs").getJsonObject(0);

        dedicated.server().kill();
        damage("head", lost.getInt("msgId"));
        dedicated.server().startEvenWithErrors();

        assertVpnIsDownUntilLossIsAccepted(lost);

        dedicated.server().kill();
        damage("body", broken.getInt("msgId"));
        dedicated.server().start();
        dedicated.awaitReady();

        assertThat(receiveAll("heads", "kept")).contains("\"kept\"").doesNotContain("refused", "\"lost\"");
        assertDamagedBodyFailsOnlyItsMessage(broken);
    }

    private static void assertDamagedBodyFailsOnlyItsMessage(JsonObject broken) {
        ApiResponse errorResponse = api().get(MONITOR + "replayLogs/all/msgs/" + broken.getInt("msgId"));

        assertThat(errorResponse.status()).as(errorResponse.text()).isEqualTo(500);
        assertThat(errorResponse.text())
                .contains("\"code\":89", "body of message " + broken.getInt("msgId"), "does not match its checksum")
                .doesNotContain("Exception", "at io.reprise");
        assertThat(messages(MONITOR + "replayLogs/all/msgs")).hasSize(3);
        assertThat(messages(MONITOR + "queues/bodies/msgs")).hasSize(3);
        assertThat(receiveAll("bodies", "last"))
                .contains("\"first\"", "\"last\"")
                .doesNotContain("broken");
        JsonObject queue = api().get(MONITOR + "queues/bodies").data();
        assertThat(queue.getInt("heldMsgCount")).as(queue.toString()).isEqualTo(1);
    }

    private static void assertVpnIsDownUntilLossIsAccepted(JsonObject lost) {
        await("health to name it")
                .atMost(DedicatedServer.TIMEOUT)
                .until(() -> api().get("health").text().contains("checksum does not match"));
        ApiResponse ready = api().get("health/ready");
        ApiResponse refused = send("heads", "refused");

        assertThat(ready.status()).isEqualTo(503);
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.json().getString("code")).isIn(ErrorCode.VPN_STARTING.slug(), ErrorCode.VPN_DOWN.slug());
        assertThat(refused.text()).contains("is damaged: entry head");
        ok(api().get("SEMP/v2/monitor/msgVpns"));
        assertThat(api().get("SEMP/v2/config/definitions").text()).contains("\"heads\"");
        assertThat(api().json("PUT", REPAIR, "{}").text()).contains("acceptLoss");
        JsonObject preview = api().json("PUT", REPAIR, "{'dryRun':true}").data();
        assertThat(preview.getInt("lostMsgCount")).isEqualTo(1);
        assertThat(preview.getJsonArray("entries").getJsonObject(0).getInt("firstMsgId"))
                .isEqualTo(lost.getInt("msgId"));
        assertThat(api().json("PUT", REPAIR, "{'acceptLoss':true}").data().getInt("lostMsgCount"))
                .isEqualTo(1);
    }

    private static Api api() {
        return dedicated.api();
    }

    private static ApiResponse send(String queue, String text) {
        return api().post(REST + queue, text, "Content-Type", "text/plain");
    }

    private static void ok(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    private static JsonArray messages(String path) {
        return api().get(path).json().getJsonArray("data");
    }

    /** Polls a queue with a new consumer until the given body has arrived, and then once more. Returns the concatenated responses. */
    private static String receiveAll(String queue, String lastBody) {
        ApiResponse created = api().json("POST", REST + queue + "/consumers", "{}");
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        String consumer = REST + queue + "/consumers/" + created.json().getString("consumerId");
        StringBuilder responses = new StringBuilder();
        Supplier<StringBuilder> poll = () -> responses.append(
                api().json("POST", consumer + "/messages", "{'wait':'PT0S'}").text());
        await().untilAsserted(() -> assertThat(poll.get()).contains('"' + lastBody + '"'));
        String all = poll.get().toString();
        api().delete(consumer);
        return all;
    }

    /** Corrupts the last byte of a column in the {@code log_entry} row that contains a message. */
    private static void damage(String column, long msgId) throws SQLException {
        byte[] damaged = read(column, msgId);
        damaged[damaged.length - 1] ^= 1;
        write(column, msgId, damaged);
    }

    private static byte[] read(String column, long msgId) throws SQLException {
        try (Connection connection = dedicated.database().connect();
                PreparedStatement query =
                        connection.prepareStatement("SELECT " + column + " FROM log_entry" + WHERE_ENTRY_OF_MESSAGE)) {
            query.setLong(1, msgId);
            try (ResultSet rows = query.executeQuery()) {
                assertThat(rows.next()).isTrue();
                return rows.getBytes(1);
            }
        }
    }

    private static void write(String column, long msgId, byte[] value) throws SQLException {
        try (Connection connection = dedicated.database().connect();
                PreparedStatement update = connection.prepareStatement(
                        "UPDATE log_entry SET " + column + " = ?" + WHERE_ENTRY_OF_MESSAGE)) {
            update.setBytes(1, value);
            update.setLong(2, msgId);
            assertThat(update.executeUpdate()).isEqualTo(1);
        }
    }
}
