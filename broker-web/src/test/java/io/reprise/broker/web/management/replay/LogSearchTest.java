package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.NumberedSender;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the parcels x and y, each scanned at the seconds 0, 10 and 20. The clock ends at second 30. */
class LogSearchTest {
    private static final String MSGS = "SEMP/v2/monitor/msgVpns/default/replayLogs/all/msgs?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void fillTheLog() {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        for (int scan = 0; scan < 3; scan++) {
            for (String parcel : List.of("x", "y")) {
                server.engine()
                        .publish(Message.to(TopicName.of("p/" + parcel + "/" + scan))
                                .property("scan", scan)
                                .build());
            }
            server.engine().advance(Duration.ofSeconds(10));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "topic=p/x/%3E, p/x/0 p/x/1 p/x/2",
        "topic=p/x/%3E&receivedFrom=-PT20S&order=desc, p/x/2 p/x/1",
        "receivedFrom=1700000010&receivedTo=1700000010, p/x/1 p/y/1",
        "receivedFrom=2023-11-14T22:13:30Z&receivedTo=2023-11-14T22:13:30Z, p/x/1 p/y/1",
        "receivedFrom=1700000010&receivedTo=1700000010&order=desc, p/y/1 p/x/1",
        "topic=!p/x/*&receivedTo=-PT15S&selector=scan%3E0, p/y/1",
        "receivedFrom=-PT1S, ''"
    })
    void findsByTopicAndTimePageByPage(String query, String expected) {
        assertThat(search(query)).isEqualTo(expected);
    }

    @Test
    void findsAPastPeriodWhileItsTopicsGetMoreMessages() {
        NumberedSender sender = new NumberedSender(text -> server.engine()
                .publish(Message.to(TopicName.of("p/x/live")).text(text).build()));

        sender.during(() -> assertThat(search("topic=p/x/%3E&receivedFrom=-PT20S&receivedTo=-PT10S"))
                .isEqualTo("p/x/1 p/x/2"));
    }

    /** Stops after more results than any test expects, because a sender could keep it going. */
    private String search(String query) {
        List<String> topics = new ArrayList<>();
        for (String next = query + "&count=1"; !next.isEmpty() && topics.size() < 10; ) {
            TestResponse page = server.as("admin").get(MSGS + next);
            topics.addAll(page.column("topic"));
            JsonObject paging = page.json().getJsonObject("meta").getJsonObject("paging");
            next = paging == null ? "" : paging.getString("cursorQuery");
        }
        return String.join(" ", topics);
    }

    @Test
    void saysWhenThePeriodBeginsBeforeTheLog() {
        server.vpn().replayLog().trimBefore(server.engine().id(3));

        assertThat(server.as("monitor").get(MSGS + "receivedFrom=-PT30S").text())
                .contains("reaches back only to");
        assertThat(server.as("monitor").get(MSGS + "receivedFrom=-PT29S").text())
                .contains("p/x/1")
                .doesNotContain("reaches back");
    }

    @ParameterizedTest
    @CsvSource({
        "receivedFrom=soon, receivedFrom",
        "receivedFrom=-PT1S&receivedTo=-PT2S, before receivedFrom",
        "topic=, filter"
    })
    void refusesInvalidCriteria(String query, String cause) {
        assertThat(server.as("admin").get(MSGS + query).sempDescription()).contains(cause);
    }
}
