package io.reprise.broker.web.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors are small and contain no secrets. */
class ErrorContentTest {
    private static final String VPN = "SEMP/v2/config/msgVpns/default";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PUT  | config/msgVpns/default/clientUsernames/u | {'password':'hunter2'}
            PUT  | config/msgVpns/default/clientUsernames/u | {'pasword':'hunter2'}
            PUT  | config/msgVpns/default/clientUsernames/u | {'data':[{'password':'hunter2'}]}
            PUT  | config/msgVpns/default | {'replicationBridgeAuthenticationBasicPassword':'hunter2'}
            PUT  | config/msgVpns/default/restDeliveryPoints/p/restConsumers/c | {'authenticationClientCertContent':'hunter2'}
            PUT  | config/msgVpns/default/restDeliveryPoints/p/restConsumers/c | {'authenticationOauthClientSecret':'hunter2'}
            PUT  | config/msgVpns/default/restDeliveryPoints/p/restConsumers/c | {'remoteHost':'https://me:hunter2@hook.example'}
            PUT  | config/msgVpns/default/queues/q/subscriptions/a | {'password':'hunter2'}
            PUT  | action/msgVpns/default/queues/q/deleteMsgs | {'password':'hunter2'}
            PUT  | config/msgVpns/default/definitions | {'password':'hunter2','msgVpns':{'password':'hunter2'}}
            PUT  | config/msgVpns/default?token=hunter2&opaquePassword=hunter2 | {}
            """)
    void doesNotEchoASecret(String method, String path, String body) {
        TestResponse answer = server.as("admin").json(method, "SEMP/v2/" + path, body);

        assertThat(answer.status()).as(answer.text()).isEqualTo(400);
        assertThat(answer.text()).doesNotContain("hunter2");
    }

    @Test
    void errorResponsesStaySmallForHugeInput() {
        HttpCalls admin = server.as("admin");
        String attributes =
                IntStream.range(0, 5_000).mapToObj(n -> "'a" + n + "':1").collect(Collectors.joining(",", "{", "}"));

        List<TestResponse> errors = List.of(
                admin.get(VPN + "/queues?select=" + "x,".repeat(5_500)),
                admin.get(VPN + "/queues?where=" + "x==1,".repeat(5_500)),
                admin.get("x".repeat(50_000)),
                admin.json("PATCH", VPN, attributes),
                admin.json("PUT", VPN + "/definitions", attributes),
                admin.json("PATCH", VPN, "{'enabled':'" + "x".repeat(100_000) + "'}"));

        assertThat(errors).map(TestResponse::status).containsOnly(400, 404);
        assertThat(errors).map(error -> error.text().length()).allMatch(length -> length < 12_000);
    }
}
