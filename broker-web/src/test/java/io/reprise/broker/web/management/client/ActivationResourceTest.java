package io.reprise.broker.web.management.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActivationResourceTest {
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/activations";
    private static final String ACTION = "SEMP/v2/action/msgVpns/default/activations/";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void activate() {
        Activations activations = server.broker().shared(Activations.class, Activations::new);
        activations.register("shop.OrderBean#1", new StubActivation("default"));
        activations.register("shop.OtherBean#2", new StubActivation("default"));
        activations.register("shop.ElsewhereBean#3", new StubActivation("other"));
    }

    @Test
    void listsOnlyTheActivationsOfTheRequestedVpn() {
        TestResponse list = server.as("monitor").get(MONITOR + "?count=1");
        TestResponse secondPage = server.as("monitor").get(MONITOR + "?" + list.nextPage());

        assertThat(list.status()).as(list.text()).isEqualTo(200);
        assertThat(list.column("activationName")).containsExactly("shop.OrderBean#1");
        assertThat(secondPage.column("activationName")).containsExactly("shop.OtherBean#2");
        assertThat(secondPage.meta().getInt("count")).isEqualTo(2);
    }

    @Test
    void showsTheStateAndCountersOfAnActivation() {
        TestResponse response = server.as("monitor").get(MONITOR + "/shop.OrderBean%231");

        assertThat(response.data().toString())
                .isEqualTo("{\"msgVpnName\":\"default\",\"activationName\":\"shop.OrderBean#1\","
                        + "\"endpointType\":\"queue\",\"endpointName\":\"q\",\"state\":\"RUNNING\",\"reason\":\"\","
                        + "\"since\":77,\"maxSessions\":15,\"openSessions\":14,\"deliveredMsgs\":8,\"failedMsgs\":9}");
    }

    @Test
    void pausesAndResumesAnActivation() {
        TestResponse paused = server.as("operator").json("PUT", ACTION + "shop.OrderBean%231/pause", "{}");
        TestResponse list = server.as("monitor").get(MONITOR + "?where=state==PAUSED");
        TestResponse resumed = server.as("operator").json("PUT", ACTION + "shop.OrderBean%231/resume", "{}");

        assertThat(paused.status()).as(paused.text()).isEqualTo(200);
        assertThat(paused.data().getString("state")).isEqualTo("PAUSED");
        assertThat(paused.data().getString("reason")).isEqualTo("by an administrator");
        assertThat(list.column("activationName")).containsExactly("shop.OrderBean#1");
        assertThat(resumed.data().getString("state")).isEqualTo("RUNNING");
    }

    @Test
    void rejectsWrongVpnUnknownActionUnknownAttributeAndMissingRole() {
        TestResponse otherVpn = server.as("operator").json("PUT", ACTION + "shop.ElsewhereBean%233/pause", "{}");
        TestResponse action = server.as("operator").json("PUT", ACTION + "shop.OrderBean%231/stop", "{}");
        TestResponse body = server.as("operator").json("PUT", ACTION + "shop.OrderBean%231/pause", "{'for':5}");
        TestResponse monitor = server.as("monitor").json("PUT", ACTION + "shop.OrderBean%231/pause", "{}");

        assertThat(otherVpn.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(action.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(body.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(monitor.status()).isEqualTo(403);
        assertThat(server.as("monitor").get(MONITOR + "?where=state!=RUNNING").column("activationName"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/pause", "/resume", "/stop"})
    void aBeanOfAnotherVpnLooksLikeAnUnknownOne(String action) {
        String name = "shop.ElsewhereBean%233";
        Supplier<TestResponse> request = () -> action.isEmpty()
                ? server.as("operator").get(MONITOR + "/" + name)
                : server.as("operator").json("PUT", ACTION + name + action, "{}");

        TestResponse foreign = request.get();
        server.broker().shared(Activations.class, Activations::new).unregister("shop.ElsewhereBean#3");
        TestResponse unknown = request.get();

        assertThat(foreign.status()).isEqualTo(unknown.status());
        assertThat(foreign.text()).isEqualTo(unknown.text());
    }

    @Test
    void listsRunningDeliveriesWithTheirStacksOnRequest() {
        String path = "SEMP/v2/monitor/msgVpns/default/runningDeliveries";

        assertThat(server.as("monitor").get(path).column("stackTrace")).containsExactly("", "");
        assertThat(server.as("monitor").get(path + "?stacks=true").text())
                .contains(
                        "\"msgId\":7",
                        "\"runningSeconds\":90",
                        Thread.currentThread().getName(),
                        "ActivationResourceTest.");
    }
}
