package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionsOverHttpTest {
    private static final String XID = "131077:0a1b:01";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/transactions";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void prepare() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "q", "t");
        server.broker()
                .vpn("default")
                .prepare(
                        BranchId.parse(XID),
                        WorkUnit.publishing(
                                Message.to(TopicName.of("t")).text("x").build()))
                .orThrow();
    }

    @Test
    void listsABranchWithItsNodeAndAge() {
        server.engine().advance(Duration.ofSeconds(42));

        TestResponse list = server.as("monitor").get(MONITOR + "?where=ageSeconds==42,state==in-doubt,node==node-*");

        assertThat(list.column("xid")).containsExactly(XID);
    }

    @ParameterizedTest
    @CsvSource({"commit, heuristically-committed, 1", "rollback, heuristically-rolled-back, 0"})
    void resolvesABranchOnceAndThenForgetsIt(String action, String state, long messages) {
        assertThat(act(XID, "forget").sempDescription()).contains("is in doubt");

        assertThat(act(XID.toUpperCase(Locale.ROOT), action).status()).isEqualTo(200);

        assertThat(server.as("monitor").get(MONITOR + "/" + XID).data().getString("state"))
                .isEqualTo(state);
        assertThat(act(XID, "commit").sempDescription()).contains("is already " + state);
        assertThat(server.vpn().messages(EndpointKind.QUEUE, "q").count()).isEqualTo(messages);
        assertThat(act(XID, "forget").status()).isEqualTo(200);
        assertThat(act(XID, action).sempDescription()).contains("has no prepared branch");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1:0a", "x:0a:01", "1:0:01", "1:0a:01:02", "99999999999:0a:01"})
    void rejectsAMalformedXid(String xid) {
        assertThat(act(xid, "commit").sempDescription()).contains("xid: '" + xid + "'");
    }

    private TestResponse act(String xid, String action) {
        return server.as("admin")
                .json("PUT", "SEMP/v2/action/msgVpns/default/transactions/" + xid + "/" + action, "{}");
    }
}
