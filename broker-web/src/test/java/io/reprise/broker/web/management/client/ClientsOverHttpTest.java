package io.reprise.broker.web.management.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ClientView;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.Spy;
import io.reprise.broker.web.TestResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the clients, flows and rejections in the {@code monitor} API. */
class ClientsOverHttpTest {
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void stubClientsAndFlows() {
        server.as("admin").json("POST", "SEMP/v2/config/msgVpns/default/queues", "{'queueName':'q'}");
        // Every counter gets a different value, so that a swapped field shows.
        List<ClientView> clients = List.of(client("http:alice", 3), client("shop/1", 0));
        Spy spy = server.spy();
        spy.intercept(AdministrationSpi.class, "clients", call -> clients);
        spy.intercept(
                AdministrationSpi.class,
                "client",
                call -> clients.stream()
                        .filter(client -> client.name().equals(call.argument(String.class)))
                        .findFirst()
                        .orElseGet(() -> server.vpn().client(call.argument(String.class))));
        spy.intercept(AdministrationSpi.class, "flows", call -> {
            call.proceed();
            return List.of(flow(9), flow(10), flow(11));
        });
        spy.intercept(
                AdministrationSpi.class,
                "rejections",
                call -> Map.of(ErrorCode.QUEUE_QUOTA_EXCEEDED, 4L, ErrorCode.BACK_PRESSURE, 2L));
    }

    private static ClientView client(String name, long rejected) {
        return new ClientView(
                name,
                "alice",
                Instant.ofEpochSecond(100),
                Instant.ofEpochSecond(200),
                1,
                2,
                3,
                4,
                rejected == 0 ? Map.of() : Map.of(ErrorCode.NO_SUCH_QUEUE, rejected),
                5,
                6,
                7,
                8,
                9,
                10,
                11,
                12,
                13);
    }

    private static FlowView flow(long id) {
        return new FlowView(
                id, "shop/1", "alice", id == 9, Instant.ofEpochSecond(50), "a = 1", 2, 5, 10_000, 3, 4, 20, 1, 15);
    }

    @Test
    void showsEveryCounterOfAClient() {
        TestResponse answer = server.as("monitor").get(MONITOR + "clients/shop%2F1");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text())
                .contains(
                        "\"clientName\":\"shop/1\",\"clientUsername\":\"alice\",\"firstSeenTime\":100,\"lastActiveTime\":200,"
                                + "\"bindCount\":1,\"subscriptionCount\":2,\"publishedMsgs\":3,\"duplicateMsgs\":4,\"rejectedMsgs\":0,"
                                + "\"directMsgs\":5,\"promotedMsgs\":6,\"promotionDiscards\":7,\"presentedMsgs\":8,"
                                + "\"redeliveredMsgs\":9,\"acknowledgedMsgs\":10,\"liveMsgs\":11,\"demotedMsgs\":12,"
                                + "\"directDiscards\":13");
    }

    @Test
    void clientsCanBeFilteredAndPaged() {
        TestResponse withRejections =
                server.as("operator").get(MONITOR + "clients?where=rejectedMsgs%3E0&select=clientName");
        TestResponse first = server.as("monitor").get(MONITOR + "clients?count=1");

        assertThat(withRejections.column("clientName")).containsExactly("http:alice");
        assertThat(first.column("clientName")).containsExactly("http:alice");
        assertThat(first.text()).contains("\"paging\"");
    }

    @Test
    void listsRejectionsByReasonPerClientAndPerVpn() {
        TestResponse clientRejections = server.as("monitor").get(MONITOR + "clients/http:alice/rejections");
        TestResponse vpnRejections = server.as("monitor").get(MONITOR + "rejections");

        assertThat(clientRejections.column("reason")).containsExactly("no-such-queue");
        assertThat(clientRejections.column("rejectedMsgs")).containsExactly("3");
        assertThat(vpnRejections.column("reason")).containsExactly("back-pressure", "queue-quota-exceeded");
        assertThat(vpnRejections.column("rejectedMsgs")).containsExactly("2", "4");
    }

    @Test
    void listsFlowsInBindOrder() {
        TestResponse all = server.as("monitor").get(MONITOR + "queues/q/txFlows");
        TestResponse singleFlow = server.as("monitor").get(MONITOR + "queues/q/txFlows/10");

        assertThat(all.column("flowId")).containsExactly("9", "10", "11");
        assertThat(all.column("activityState")).containsExactly("active-consumer", "inactive", "inactive");
        assertThat(singleFlow.text())
                .contains(
                        "\"clientName\":\"shop/1\",\"clientUsername\":\"alice\",\"activityState\":\"inactive\",\"bindTime\":50,"
                                + "\"selector\":\"a = 1\",\"sessionCount\":2,\"windowSize\":5,\"usedWindowSize\":3,\"unackedMsgCount\":4,"
                                + "\"maxUnackedMsgCount\":10000,\"presentedMsgCount\":20,\"redeliveredMsgCount\":1,\"ackedMsgCount\":15");
    }

    @Test
    void unknownClientFlowOrQueueIsNotFound() {
        for (String path :
                new String[] {"clients/nobody", "clients/nobody/rejections", "queues/q/txFlows/8", "queues/none/txFlows"
                }) {
            assertThat(server.as("monitor").get(MONITOR + path).sempError())
                    .as(path)
                    .isEqualTo("6 NOT_FOUND");
        }
    }

    @Test
    void clientRoleCannotReadClientsFlowsOrRejections() {
        for (String path : new String[] {"clients", "clients/shop%2F1", "rejections", "queues/q/txFlows"}) {
            assertThat(server.as("client").get(MONITOR + path).status())
                    .as(path)
                    .isEqualTo(403);
        }
    }
}
