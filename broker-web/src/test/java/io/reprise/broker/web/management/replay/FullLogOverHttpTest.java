package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads the oldest end of a full log, while a live sender trims it. */
class FullLogOverHttpTest {
    private static final String VPN = "SEMP/v2/monitor/msgVpns/default/";
    private static final String LOG = VPN + "replayLogs/" + ReplayLogs.NAME;

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void exportsPagesAndHistoriesSucceed() {
        server.vpn().changeVpn(server.vpn().vpn().settings().with(VpnAttributes.MAX_MSG_HISTORY_USAGE, 1L), -1);
        try (SteadyState week = SteadyState.of(server.broker(), 1)) {
            for (int round = 0; round < 3; round++) {
                long oldest = week.oldest();
                long newest = week.awaitSent();

                List<Long> exported = readBeside(week, LOG + "/export")
                        .text()
                        .lines()
                        .map(line -> Long.valueOf(
                                StrictJson.parse(line, "line").getString("body").strip()))
                        .toList();
                assertThat(exported)
                        .contains(newest)
                        .isEqualTo(LongStream.range(exported.get(0), exported.get(0) + exported.size())
                                .boxed()
                                .toList());
                assertThat(exported.get(0)).isBetween(oldest, week.oldest());
                assertThat(readBeside(week, LOG + "/msgs?count=50").json().getJsonArray("data"))
                        .hasSize(50);
                assertThat(readBeside(week, VPN + "msgHistories?msgId=" + oldest)
                                .json()
                                .getJsonArray("data"))
                        .hasSize(1);
            }
        }
    }

    private TestResponse readBeside(SteadyState week, String path) {
        week.sendLive(300);
        TestResponse response = server.as("admin").get(path);
        week.awaitSent();
        assertThat(response.status()).as(path).isEqualTo(200);
        return response;
    }
}
