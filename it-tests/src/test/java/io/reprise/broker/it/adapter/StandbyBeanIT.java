package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.LeftBean;
import io.reprise.broker.it.adapter.probe.RightBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A bean that stands by on an exclusive queue takes over in order. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class StandbyBeanIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String QUEUE = "it.exclusive";

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("standby");

    /** Makes Arquillian start the broker; the test needs its queue before it deploys the beans. */
    @Deployment(testable = false)
    static WebArchive withoutBeans() {
        return ProbeApplication.shared("standby-idle").archive();
    }

    @Test
    void theStandbyWaitsForTheRunningDeliveryOfAPausedBean() throws Exception {
        client.createQueue(QUEUE, Map.of("accessType", "exclusive"));
        application.deploy(LeftBean.class, RightBean.class);
        try (BeanCalls calls = BeanCalls.listen()) {
            Awaitility.await().atMost(TIMEOUT).until(() -> client.statistic(QUEUE, "bindCount") == 2);
            calls.hold("1");
            List.of("0", "1", "2", "3").forEach(name -> client.sendToQueue(QUEUE, calls.text(name)));
            calls.awaitHeld("1");
            String active = application.recorded().get(0).startsWith("Left") ? "Left" : "Right";
            String standby = active.equals("Left") ? "Right" : "Left";

            pause(active);

            assertThat(client.statistic(QUEUE, "bindCount")).isEqualTo(1);
            assertThat(application.recorded()).containsExactly(active + " 0 #1", active + " 1 #1");
            calls.failOnce("1");
            client.awaitDrained(QUEUE, TIMEOUT);
            assertThat(application.recorded())
                    .hasSize(5)
                    .endsWith(standby + " 1 #2 again", standby + " 2 #1", standby + " 3 #1");
        } finally {
            application.undeploy();
        }
    }

    private static void pause(String bean) throws IOException, InterruptedException {
        String name = manage("GET", "monitor/msgVpns/default/activations").get("data").asList().stream()
                .map(activation -> activation.get("activationName").asString())
                .filter(each -> each.contains(bean))
                .findFirst()
                .orElseThrow();
        manage(
                "PUT",
                "action/msgVpns/default/activations/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "/pause");
    }

    private static ModelNode manage(String method, String path) throws IOException, InterruptedException {
        byte[] login = ("admin:" + SuiteUsers.password("admin")).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(SharedBroker.httpUri().resolve("/reprise/SEMP/v2/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "application/json")
                .method(method, method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}"))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return ModelNode.fromJSONString(response.body());
    }
}
