package io.reprise.broker.cli.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which values {@code defaults upgrade} replaces. */
class DefaultsUpgradeTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    @BeforeEach
    void describeEndpoints() {
        broker.answerSemp("monitor/about/user/msgVpns", "[{'msgVpnName':'default'},{'msgVpnName':'shop'}]")
                .answerSemp("config/", "{}")
                .answerSemp("monitor/msgVpns/", "[]")
                .answerSemp(
                        "monitor/msgVpns/default/queues",
                        "[{'queueName':'bare'},{'queueName':'held'},{'queueName':'chosen'},{'queueName':'#TEMP/1'}]")
                .answerSemp("monitor/msgVpns/shop/topicEndpoints", "[{'topicEndpointName':'news'}]");
        settings("default/queues/bare", "ingressEnabled,false,creation", "egressEnabled,false,creation");
        settings(
                "default/queues/held",
                "ingressEnabled,true,administrator",
                "egressEnabled,false,creation",
                "respectTtlEnabled,false,creation");
        settings(
                "default/queues/chosen",
                "groupOrderEnabled,false,administrator",
                "redeliveryDelayOrderEnabled,false,address-setting #",
                "respectMsgPriorityEnabled,true,creation");
        settings("shop/topicEndpoints/news", "groupOrderEnabled,false,declaration");
    }

    private void settings(String endpoint, String... rows) {
        broker.answerSemp(
                "monitor/msgVpns/" + endpoint + "/settings",
                Stream.of(rows)
                        .map(row -> "{'settingName':'%s','settingValue':'%s','settingSource':'%s'}"
                                .formatted((Object[]) row.split(",")))
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private List<String> changes() {
        return broker.requests().stream()
                .filter(request -> !request.method().equals("GET"))
                .map(request -> request.uri().getPath().replaceFirst(".*/msgVpns/", "") + " " + request.body())
                .toList();
    }

    @Test
    void replacesTheFormerDefaultsThatNobodyChoseInEveryVpn() {
        assertThat(broker.run(0, "defaults upgrade")).endsWith("Endpoints changed: 3.\n");

        assertThat(changes())
                .containsExactly(
                        "default/queues/bare {\"egressEnabled\":true,\"ingressEnabled\":true}",
                        "default/queues/held {\"respectTtlEnabled\":true}",
                        "shop/topicEndpoints/news {\"groupOrderEnabled\":true}");
    }

    @Test
    void aDryRunChangesNothing() {
        assertThat(broker.run(0, "defaults upgrade --dry-run --vpn shop")).isEqualTo("""
                        Would change topic endpoint news of VPN 'shop': groupOrderEnabled=true
                        Endpoints to change: 1.
                        """);

        assertThat(changes()).isEmpty();
    }
}
