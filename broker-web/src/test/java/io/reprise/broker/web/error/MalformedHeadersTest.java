package io.reprise.broker.web.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that headers which the HTTP layer cannot parse never cause a 500 response. */
class MalformedHeadersTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json; q=\"",
                "application/json;\"",
                "a",
                "/",
                "a/b/c",
                ";",
                "application/json; =",
                "a/b;c",
                "\""
            })
    void malformedContentTypeIsNotAServerError(String value) {
        for (String path :
                new String[] {"SEMP/v2/config/msgVpns", "rest/v1/default/TOPIC/a", "rest/produce?subject=/a", "metrics"
                }) {
            for (String verb : new String[] {"GET", "POST"}) {
                TestResponse answer =
                        server.as("admin").call(verb, path, BodyPublishers.ofString("{}"), "Content-Type", value);

                assertThat(answer.status()).as(verb + path + answer.text()).isNotEqualTo(500);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json; q=\"",
                "application/json;q=x",
                "a",
                "/",
                "a/b/c",
                ";",
                "a/b;q=2",
                "\"",
                ",",
                "*/*;q=\""
            })
    void malformedAcceptOrConditionalHeaderIsNotAServerError(String value) {
        for (String name : new String[] {
            "Accept",
            "Accept-Language",
            "Accept-Charset",
            "Accept-Encoding",
            "If-Match",
            "If-None-Match",
            "If-Modified-Since",
            "Cookie"
        }) {
            TestResponse answer = server.as("admin").get("SEMP/v2/config/msgVpns/default", name, value);

            assertThat(answer.status()).as(name + answer.text()).isNotEqualTo(500);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "application/*", "*/json", "text/*;q=0.1"})
    void wildcardContentTypeOnAPatchIsNotAServerError(String value) {
        TestResponse answer = server.as("admin")
                .call("PATCH", "SEMP/v2/config/msgVpns/other", BodyPublishers.ofString("{}"), "Content-Type", value);

        assertThat(answer.status()).as(answer.text()).isNotEqualTo(500);
    }
}
