package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.HttpServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogExportTest {
    private static final String EXPORT = "SEMP/v2/monitor/msgVpns/default/replayLogs/all/export?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    /** Logs a, b and c, ten seconds apart. The clock ends at second 30. */
    @BeforeEach
    void fillTheLog() {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        for (String name : List.of("a", "b", "c")) {
            server.engine().publish(message(name));
            server.engine().advance(Duration.ofSeconds(10));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', abc",
        "fromTime=-PT20S, bc",
        "fromTime=-PT5S, ''",
        "fromTime=-PT9H&toTime=1700000010, ab",
        "toTime=2023-11-14T22:13:30Z, ab",
        "toTime=2023-11-14T22:13:30.000Z, ab",
        "toTime=2023-11-14T22:13:30.122Z, a",
        "toTime=-PT9H, ''",
        "afterMsg=ID1&toMsg=ID2, b",
        "topic=t/a&topic=t/c, ac",
        "topic=!t/b, ac"
    })
    void exportsTheSelectedRange(String query, String expected) {
        assertThat(String.join("", bodies(withIds(query)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "fromTime=soon, fromTime",
        "fromTime=-PT1S&toTime=-PT2S, before its start",
        "afterMsg=ID2&toMsg=ID1, before its start",
        "toTime=-PT1S&toMsg=ID1, one of the two"
    })
    void rejectsAnInvalidRange(String query, String cause) {
        assertThat(server.as("admin").get(EXPORT + withIds(query)).sempDescription())
                .contains(cause);
    }

    @ParameterizedTest
    @CsvSource({"fromTime=-PT20S", "fromTime=-PT9H", "afterMsg=ID1"})
    void aTrimmedStartNeedsAcceptGap(String start) {
        trimAllButTheLast();

        assertThat(server.as("admin").get(EXPORT + withIds(start)).sempDescription())
                .contains("reaches back only to 2023-11-14T22:13:30.124Z", "acceptGap=true")
                .doesNotContain("--accept-gap");
        assertThat(bodies(withIds(start) + "&acceptGap=true")).containsExactly("c");
        assertThat(bodies(withIds("afterMsg=ID2"))).containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource({"after", "message"})
    void aTrimDuringTheExportNeverMovesANamedStart(String call) {
        server.engine().beforeNext(ReplayLog.class, call, this::trimAllButTheLast);

        assertThatThrownBy(() -> bodies("fromTime=-PT9H")).hasStackTraceContaining("IOException");
    }

    @Test
    void onlyAStartBeforeTheLogsCreationGetsAWarning() {
        assertThat(server.as("admin").get(EXPORT + "fromTime=-PT9H").header("Reprise-Warning"))
                .isEqualTo(
                        "The log was created at 2023-11-14T22:13:20.123Z, and lacks what was published before then.");
        for (String whole : List.of("", "fromTime=1700000000")) {
            assertThat(server.as("admin").get(EXPORT + whole).header("Reprise-Warning"))
                    .isNullOrEmpty();
        }
    }

    @Test
    void exportsEveryMessageOnceAcrossPages() {
        List<String> numbers = IntStream.range(0, 2_100).mapToObj(n -> "" + n).toList();
        server.engine().publish(numbers.stream().map(LogExportTest::message).toArray(Message[]::new));

        assertThat(bodies("fromTime=-PT1S")).isEqualTo(numbers);
    }

    @Test
    void leavesOutCancelledAndReplacedReminders() {
        server.engine().publish(reminder("cancelled", "x"), reminder("replaced", "y"), reminder("current", "y"));
        server.engine()
                .publish(Message.to(TopicName.of("t"))
                        .property(KeyProperties.CANCEL_SCHEDULED, "x")
                        .build());

        assertThat(bodies("")).containsExactly("a", "b", "c", "current");
    }

    @Test
    void trimmingBeforeTheFirstMessageOnlyMovesTheStart() {
        server.engine().beforeNext(ReplayLog.class, "message", this::trimAllButTheLast);

        assertThat(bodies("")).containsExactly("c");
    }

    @Test
    void trimmingWithinTheHeadStartOnlyMovesTheStart() {
        server.engine()
                .beforeNext(
                        ReplayLog.class,
                        "message",
                        () -> server.engine().beforeNext(ReplayLog.class, "message", this::trimAllButTheLast));

        assertThat(bodies("")).containsExactly("c");
    }

    @Test
    void exportThatWouldHaveAGapBreaksTheConnection() {
        server.engine()
                .publish(
                        IntStream.range(0, 1_100).mapToObj(n -> message("" + n)).toArray(Message[]::new));
        beforeMessage(
                1_050, () -> server.vpn().replayLog().trimBefore(server.engine().id(1_100)));

        assertThatThrownBy(() -> bodies("")).hasStackTraceContaining("IOException");
    }

    @Test
    void filteredExportBreaksRatherThanDropAMatchFarBehindIt() {
        server.engine()
                .publish(
                        IntStream.range(0, 1_100).mapToObj(n -> message("" + n)).toArray(Message[]::new));
        beforeMessage(
                2, () -> server.vpn().replayLog().trimBefore(server.engine().id(1_100)));

        assertThatThrownBy(() -> bodies("topic=t/a&topic=t/1050")).hasStackTraceContaining("IOException");
    }

    @Test
    void erasingTheFirstMatchOnlyMovesTheStart() {
        beforeMessage(1, () -> erase("b"));

        assertThat(bodies("topic=!t/a")).containsExactly("c");
    }

    private void erase(String name) {
        Erasures erasures = server.engine().broker().replay().erasures(Caller.management(Broker.DEFAULT_VPN));
        String id = erasures.start(ErasureCriteria.ofSelector("name = '" + name + "'"), false, "ann")
                .id();
        Awaitility.await().until(() -> {
            server.engine().advance(Duration.ofSeconds(1));
            return erasures.find(id).orElseThrow().state() == ErasureState.COMPLETE;
        });
    }

    private void beforeMessage(int number, Runnable action) {
        server.engine()
                .beforeNext(ReplayLog.class, "message", number == 1 ? action : () -> beforeMessage(number - 1, action));
    }

    private void trimAllButTheLast() {
        server.vpn().replayLog().trimBefore(server.engine().id(3));
    }

    private String withIds(String query) {
        return query.replace("ID1", server.engine().id(1).format())
                .replace("ID2", server.engine().id(2).format());
    }

    private List<String> bodies(String query) {
        return server.as("admin")
                .get(EXPORT + query)
                .text()
                .lines()
                .map(line -> StrictJson.parse(line, "line").getString("body"))
                .toList();
    }

    private static Message message(String name) {
        return Message.to(TopicName.of("t/" + name))
                .property("name", name)
                .text(name)
                .build();
    }

    private static Message reminder(String text, String key) {
        return Message.to(TopicName.of("t"))
                .text(text)
                .property(KeyProperties.SCHEDULE_KEY, key)
                .deliveryTimeMillis(1_700_003_600_000L)
                .build();
    }
}
