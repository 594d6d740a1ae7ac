package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoggedMessagesTest {
    private static final String LOG = "SEMP/v2/monitor/msgVpns/default/replayLogs/all";
    private static final String MSGS = LOG + "/msgs";
    private static final String TRIM = "SEMP/v2/action/msgVpns/default/replayLogs/all/trimLoggedMsgs";

    @RegisterExtension
    final HttpServer server = new HttpServer(WebSettings.DEFAULTS, Instant.ofEpochSecond(1_000));

    private final TestEngine engine = server.engine();

    /** Logs the messages with ids 10, 20, … 250, spooled at 1000 s, 1001 s and so on. */
    @BeforeEach
    void logMessages() {
        server.vpn()
                .createReplayLog(
                        "all",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("maxSpoolUsage", 5, "ingressEnabled", true, "topicFilterEnabled", true)));
        server.vpn().addReplayLogFilter("all", TopicFilter.of("*/*"));
        Message[] batch = new Message[10];
        Arrays.fill(batch, Message.to(TopicName.of("unlogged")).build());
        for (int i = 1; i <= 25; i++) {
            batch[9] = Message.to(TopicName.of("t/" + i)).text("text " + i).build();
            engine.publish(batch);
            engine.advance(Duration.ofSeconds(1));
        }
    }

    private TestResponse get(String query) {
        TestResponse answer = server.as("monitor").get(MSGS + "?" + engine.withIds(query));
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer;
    }

    private static List<String> ids(IntStream tens) {
        return tens.mapToObj(i -> Integer.toString(i * 10)).toList();
    }

    /** Returns the message ids of all pages of a query, and runs {@code afterFirst} after reading the first page. */
    private List<String> allPages(String firstQuery, Runnable afterFirst) {
        List<String> seen = new ArrayList<>();
        String query = firstQuery;
        Runnable next = afterFirst;
        while (!query.isEmpty()) {
            TestResponse page = get(query);
            seen.addAll(page.column("msgId"));
            query = page.nextPage();
            next.run();
            next = () -> {};
        }
        return seen;
    }

    @Test
    void listsMessagesInAscendingAndDescendingOrder() {
        List<String> ascending = ids(IntStream.rangeClosed(1, 25));
        List<String> descending = ids(IntStream.rangeClosed(1, 25).map(i -> 26 - i));

        assertThat(allPages("count=7&select=msgId", () -> {})).isEqualTo(ascending);
        assertThat(allPages("count=7&select=msgId&order=asc", () -> {})).isEqualTo(ascending);
        assertThat(allPages("count=7&select=msgId&order=desc", () -> {})).isEqualTo(descending);
        assertThat(get("").meta().getInt("count")).isEqualTo(25);
    }

    @Test
    void corruptMessageIsListedWithoutContentAndFailsWhenReadAlone() {
        server.spy().intercept(ReplayLog.class, "message", call -> {
            if (call.argument(Long.class) == 30) {
                throw new BrokerException(ErrorCode.CORRUPT_BODY, "body of message 30 does not match its checksum");
            }
            return call.proceed();
        });

        TestResponse all = get("count=25");
        TestResponse single = server.as("monitor").get(MSGS + "/30");

        assertThat(all.column("msgId")).isEqualTo(ids(IntStream.rangeClosed(1, 25)));
        assertThat(all.json().getJsonArray("data").getJsonObject(2)).doesNotContainKey("bodyKind");
        assertThat(all.json().getJsonArray("data").getJsonObject(3)).containsKey("bodyKind");
        assertThat(single.status()).isEqualTo(500);
        assertThat(single.sempError()).isEqualTo("89 NOT_ALLOWED");
        assertThat(single.sempDescription()).contains("body of message 30 does not match its checksum");
    }

    @Test
    void pagingDuringATrimSkipsAndRepeatsNothing() {
        Runnable trimUpTo10 = () -> server.vpn().replayLog().trimBefore(engine.id(110));

        assertThat(allPages("count=7", trimUpTo10))
                .isEqualTo(ids(IntStream.concat(IntStream.rangeClosed(1, 7), IntStream.rangeClosed(11, 25))));
        assertThat(allPages("count=7&order=desc", trimUpTo10))
                .isEqualTo(ids(IntStream.rangeClosed(11, 25).map(i -> 36 - i)));
    }

    @ParameterizedTest
    @CsvSource({
        "fromTime=1005&count=2,                              60, 70",
        "fromTime=1970-01-01T00:16:45Z&count=2,              60, 70",
        "fromTime=1005&count=2&order=desc,                   50, 40",
        "fromMsg=RMID(60)&count=2,            60, 70",
        "fromMsg=RMID(61)&count=2,            70, 80",
        "fromMsg=RMID(60)&count=2&order=desc, 60, 50"
    })
    void listingStartsAtAGivenTimeOrMessage(String query, String first, String second) {
        assertThat(get(query).column("msgId")).containsExactly(first, second);
        assertThat(allPages(query, () -> {}))
                .startsWith(first, second)
                .doesNotHaveDuplicates()
                .hasSizeGreaterThan(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order=up                                       | parameter order: up
            fromTime=yesterday                             | parameter fromTime: yesterday
            fromMsg=7                                      | parameter fromMsg: 7
            fromMsg=rmid1:fffff-fffffffffff-00000000-00000001 | a message of this VPN
            fromTime=1&fromMsg=RMID(1) | one of the two
            from=1                                         | parameter from: unknown
            where=payloadPreview==x                        | payloadPreview: unknown
            where=contentType==x                         | contentType: unknown
            """)
    void rejectsInvalidQueryParameters(String query, String text) {
        TestResponse answer = server.as("admin").get(MSGS + "?" + engine.withIds(query));

        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(answer.sempDescription().replace("'", "")).contains(text);
    }

    @Test
    void filtersByMetadataAndOmitsTheTotalCount() {
        TestResponse answer = get("where=topic==t/2*,msgId%3E20&count=2");

        assertThat(answer.column("topic")).containsExactly("t/20", "t/21");
        assertThat(answer.meta().containsKey("count")).isFalse();
        assertThat(get(answer.nextPage()).column("topic")).containsExactly("t/22", "t/23");
    }

    @Test
    void showsAMessageWithPropertiesAndTheBeginningOfItsPayload() {
        Message message = Message.to(TopicName.of("a/b"))
                .property("name", "Öl")
                .property("count", 7)
                .property("ratio", Double.NaN)
                .property("half", 0.5f)
                .correlationId("c-1")
                .contentType("text/plain")
                .ttlMillis(1)
                .text("ü".repeat(200))
                .build();
        engine.publish(message);
        int size = server.vpn().replayLog().after(250, 1).get(0).sizeBytes();

        TestResponse answer = server.as("browser").get(MSGS + "/251");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().toString())
                .isEqualTo("{\"msgVpnName\":\"default\",\"replayLogName\":\"all\",\"msgId\":251,"
                        + "\"replicationGroupMsgId\":\"" + engine.id(251) + "\",\"topic\":\"a/b\",\"size\":" + size
                        + ",\"priority\":4,\"persistent\":true,\"spooledTime\":1025,\"expiryTime\":1026,"
                        + "\"messageId\":\"\",\"correlationId\":\"c-1\",\"type\":\"\",\"contentType\":\"text/plain\","
                        + "\"replyTo\":\"\",\"properties\":{\"name\":\"Öl\",\"count\":7,\"ratio\":\"NaN\",\"half\":0.5},"
                        + "\"bodyKind\":\"text\",\"payloadSize\":400,\"payloadPreview\":\"" + "ü".repeat(128)
                        + "\"}");
    }

    @Test
    void previewKeepsCharactersWholeAndEncodesBytesAsBase64() {
        engine.publish(
                Message.to(TopicName.of("a/b")).text("x" + "ü".repeat(200)).build());
        engine.publish(
                Message.to(TopicName.of("a/b")).bytes(new byte[] {1, 2, 3}).build());

        List<JsonObject> rows = server.as("browser")
                .get(MSGS + "?order=desc&count=2")
                .json()
                .getJsonArray("data")
                .getValuesAs(JsonObject.class);

        assertThat(rows.get(0).getString("payloadPreview")).isEqualTo("AQID");
        assertThat(rows.get(1).getString("payloadPreview")).isEqualTo("x" + "ü".repeat(127));
    }

    @ParameterizedTest
    @ValueSource(strings = {"monitor", "operator"})
    void hidesThePayloadWithoutTheBrowseRole(String user) {
        JsonObject message = server.as(user).get(MSGS + "/10").data();

        assertThat(message.containsKey("payloadPreview")).isFalse();
        assertThat(message.toString()).doesNotContain("text 1");
        assertThat(server.as(user).get(MSGS + "?count=1").text()).doesNotContain("text 1");
        assertThat(server.as(user).get(MSGS + "?select=payloadPreview").sempError())
                .isEqualTo("11 INVALID_PARAMETER");
        assertThat(server.as("admin").get(MSGS + "/10").data().getString("payloadPreview"))
                .isEqualTo("text 1");
    }

    @Test
    void unknownMessageOrLogIsNotFound() {
        assertThat(server.as("monitor").get(MSGS + "/15").sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(server.as("monitor").get(MSGS.replace("all", "other")).sempError())
                .isEqualTo("6 NOT_FOUND");
    }

    @Test
    void showsTheStatusAndCountersOfTheLog() {
        // Every counter gets a different value, so that a swapped field shows.
        server.spy()
                .intercept(
                        ReplayLog.class,
                        "status",
                        call -> new ReplayLogStatus(
                                2500, 24, 10, 1_000_000, 250, 1_024_000, 1_000_000, 25, 1, 3, 60, 6, 4_000, 900, 600,
                                61, 999_001));
        TestResponse answer = server.as("monitor").get(LOG);

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().toString())
                .isEqualTo(
                        engine.withIds(
                                "{\"msgVpnName\":\"default\",\"replayLogName\":\"all\",\"ingressEnabled\":true,"
                                        + "\"egressEnabled\":true,\"maxSpoolUsage\":5,\"topicFilterEnabled\":true,\"maxMsgAge\":0,"
                                        + "\"createdTime\":1000,\"spoolUsageBytes\":2500,\"msgSpoolUsage\":2500,\"spooledMsgCount\":24,\"oldestMsgId\":10,"
                                        + "\"oldestReplicationGroupMsgId\":\"RMID(10)\",\"oldestSpooledTime\":1000,\"trimmedBeforeTime\":1000,\"newestMsgId\":250,"
                                        + "\"newestReplicationGroupMsgId\":\"RMID(250)\","
                                        + "\"newestSpooledTime\":1024,\"loggedMsgs\":25,\"trimmedMsgs\":1,"
                                        + "\"discardReplayLogOverQuota\":3,\"loggedMsgsLastMinute\":60,\"trimmedMsgsLastMinute\":6,"
                                        + "\"loggedBytes\":4000,\"trimmedBytes\":900,\"loggedBytesLastMinute\":600,\"trimmedBytesLastMinute\":61}"));
        server.vpn().replayLog().trimOlderThan(Instant.ofEpochSecond(5_000));
        server.spy().restore(ReplayLog.class, "status");
        assertThat(server.as("monitor")
                        .get(LOG.replace("/all", "") + "?select=oldest*")
                        .json()
                        .get("data"))
                .hasToString("[{\"oldestMsgId\":0,\"oldestReplicationGroupMsgId\":\"\",\"oldestSpooledTime\":0}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"olderThanTime":1005}                                          | 5
            {"olderThanTime":"1970-01-01T00:16:45Z"}                        | 5
            {"beforeMsg":"RMID(60)"}       | 5
            {"olderThanTime":0}                                             | 0
            """)
    void trimsMessagesBeforeATimeOrMessage(String body, int trimmed) {
        TestResponse answer = server.as("operator").json("PUT", TRIM, engine.withIds(body));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getInt("trimmedMsgCount")).isEqualTo(trimmed);
        assertThat(server.vpn().replayLog().status().messages()).isEqualTo(25 - trimmed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                  | 228 MISSING_PARAMETER | olderThanTime and beforeMsg are missing
            {"olderThan":5}                     | 11 INVALID_PARAMETER  | olderThan: 5; allowed: the attributes beforeMsg, dryRun, olderThanTime
            {"olderThanTime":null}              | 11 INVALID_PARAMETER  | olderThanTime
            {"olderThanTime":"202001010000"}    | 11 INVALID_PARAMETER  | digits are read as unix seconds
            {"beforeMsg":"10"}                  | 11 INVALID_PARAMETER  | beforeMsg
            {"olderThanTime":5,"beforeMsg":"RMID(60)"} | 11 INVALID_PARAMETER | one of the two
            """)
    void invalidTrimIsRejectedAndRemovesNothing(String body, String error, String text) {
        TestResponse answer = server.as("operator").json("PUT", TRIM, engine.withIds(body));

        assertThat(answer.sempError()).isEqualTo(error);
        assertThat(answer.sempDescription()).contains(text);
        assertThat(server.vpn().replayLog().status().messages()).isEqualTo(25);
    }

    @Test
    void rejectsAnUnknownLogOrAction() {
        assertThat(server.as("operator")
                        .json("PUT", TRIM.replace("/all/", "/other/"), "{'olderThanTime':5000}")
                        .sempError())
                .isEqualTo("6 NOT_FOUND");
        assertThat(server.as("operator")
                        .json("PUT", TRIM.replace("trimLoggedMsgs", "empty"), "{}")
                        .sempDescription())
                .contains("action 'empty'")
                .contains("allowed: trimLoggedMsgs");
        assertThat(server.vpn().replayLog().status().messages()).isEqualTo(25);
    }
}
