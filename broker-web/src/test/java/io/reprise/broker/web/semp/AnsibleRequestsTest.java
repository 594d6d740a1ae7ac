package io.reprise.broker.web.semp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of the Ansible collection {@code solace.pubsub_plus} 1.12.2, which encodes a space as {@code +} and a plus as {@code %2B}. */
class AnsibleRequestsTest {
    private static final String VPNS = "SEMP/v2/config/msgVpns";
    private static final String QUEUES = VPNS + "/default/queues";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private HttpCalls ansible() {
        return server.as("admin").atServerRoot();
    }

    private TestResponse ok(String method, String path, String json) {
        TestResponse answer = ansible().json(method, path, json);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer;
    }

    @Test
    void gatherFactsReadsTheBrokerAndEachVpn() {
        ok("POST", VPNS, "{'msgVpnName':'my vpn'}");

        for (String path :
                List.of("/about", "/about/user", "/about/user/msgVpns", "/about/api", "", "/msgVpns/my+vpn")) {
            assertThat(ok("GET", "SEMP/v2/config" + path, "").json()).containsKey("data");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                            | 'msgVpnName':'a b'                | a+b
            /my+vpn/queues                                | 'queueName':'a b/c+d'             | a+b%2Fc%2Bd
            /default/queues                               | 'queueName':'a b'                 | a+b
            /default/queues/q/subscriptions               | 'subscriptionTopic':'a b/>'       | a+b%2F%3E
            /default/queues/my+q/subscriptions            | 'subscriptionTopic':'a b/>'       | a+b%2F%3E
            /default/topicEndpoints                       | 'topicEndpointName':'a b'         | a+b
            /default/replayLogs                           | 'replayLogName':'a b'             | a+b
            /default/clientUsernames                      | 'clientUsername':'a b'            | a+b
            /default/aclProfiles/default/publishTopicExceptions | 'publishTopicExceptionSyntax':'smf','publishTopicException':'a b' | smf,a+b
            /default/restDeliveryPoints/p/queueBindings   | 'queueBindingName':'my q'         | my+q
            """)
    void presentAndAbsentConvergeForANameWithASpace(String collection, String body, String name) {
        ok("POST", VPNS, "{'msgVpnName':'my vpn'}");
        ok("POST", QUEUES, "{'queueName':'q'}");
        ok("POST", QUEUES, "{'queueName':'my q'}");
        ok("POST", VPNS + "/default/restDeliveryPoints", "{'restDeliveryPointName':'p'}");
        String object = VPNS + collection + "/" + name;

        assertThat(ansible().get(object).sempError()).isEqualTo("6 NOT_FOUND");
        ok("POST", VPNS + collection, "{" + body + "}");
        ok("GET", object, "");
        ok("DELETE", object, "");

        assertThat(ansible().get(object.replace("+", "%20")).sempError()).isEqualTo("6 NOT_FOUND");
    }

    @Test
    void nameWithALiteralPlusKeepsItsMeaning() {
        ok("POST", QUEUES, "{'queueName':'a b'}");
        ok("POST", QUEUES + "/a+b/subscriptions", "{'subscriptionTopic':'t'}");
        ok("POST", QUEUES, "{'queueName':'a b c'}");

        assertThat(ok("PATCH", QUEUES + "/a+b", "{'maxRedelivery':3}").data().getString("queueName"))
                .isEqualTo("a b");
        assertThat(List.of(
                        server.as("admin").delete(QUEUES + "/a+b"),
                        ansible().delete(QUEUES + "/a%2Bb"),
                        ansible().delete(QUEUES + "/a+b%20c")))
                .map(TestResponse::sempError)
                .containsOnly("6 NOT_FOUND");
        assertThat(ok("PUT", QUEUES + "/a+b", "{}").data().getString("queueName"))
                .isEqualTo("a+b");
        assertThat(ok("GET", QUEUES + "/a+b", "").data().getString("queueName")).isEqualTo("a+b");
        ok("DELETE", QUEUES + "/a%2Bb", "");
        assertThat(ok("GET", QUEUES + "?where=queueName==a*", "").column("queueName"))
                .containsExactly("a b", "a b c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /default/queues                 | queueName         | DELETE
            /default/queues                 | queueName         | PATCH
            /default/queues/q/subscriptions | subscriptionTopic | DELETE
            /default/clientUsernames        | clientUsername    | DELETE
            ''                              | msgVpnName        | DELETE
            """)
    void aChangeThatCouldMeanTwoObjectsIsRefusedHoweverOftenItIsSent(String collection, String key, String method) {
        ok("POST", QUEUES, "{'queueName':'q'}");
        ok("POST", VPNS + collection, "{'" + key + "':'a b'}");
        ok("POST", VPNS + collection, "{'" + key + "':'a+b'}");

        for (int i = 0; i < 2; i++) {
            TestResponse answer =
                    ansible().json(method, VPNS + collection + "/a+b", method.equals("DELETE") ? "" : "{}");
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.text()).contains("%2B", "%20");
        }

        ok("GET", VPNS + collection + "/a%20b", "");
        ok("GET", VPNS + collection + "/a%2Bb", "");
    }

    @ParameterizedTest
    @CsvSource({"client", "browse"})
    void refusalDoesNotRevealWhetherANameWithASpaceExists(String user) {
        HttpCalls calls = server.as(user).atServerRoot();
        TestResponse missing = calls.get(QUEUES + "/a+b");
        ok("POST", QUEUES, "{'queueName':'a b'}");

        TestResponse existing = calls.get(QUEUES + "/a+b");

        assertThat(existing.status()).isEqualTo(403);
        assertThat(existing.text()).isEqualTo(missing.text());
        assertThat(server.as("monitor").atServerRoot().get(QUEUES + "/a+b").status())
                .isEqualTo(200);
    }

    @Test
    void replayLogIsTrimmedThroughThePrivateActionApi() {
        ok("POST", VPNS + "/default/replayLogs", "{'replayLogName':'my log'}");
        String trim = "SEMP/v2/__private_action__/msgVpns/default/replayLogs/my+log/trimLoggedMsgs";
        String body = "{'olderThanTime':" + HttpServer.NOW.getEpochSecond() + "}";

        assertThat(ok("PUT", trim, body).data()).containsKey("trimmedMsgCount");
        assertThat(server.as("monitor").atServerRoot().json("PUT", trim, body).status())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "/default/queues, queueName",
        "/default/queues/q/subscriptions, subscriptionTopic",
        "/default/clientUsernames, clientUsername"
    })
    void aRepeatedDeletionDoesNotReachTheNameWithASpace(String collection, String key) {
        String path = VPNS + collection;
        ok("POST", QUEUES, "{'queueName':'q'}");
        for (String name : List.of("a+b", "c+d", "c d", "e+f", "e f")) {
            ok("POST", path, "{'" + key + "':'" + name + "'}");
        }
        ok("DELETE", path + "/a+b", "");
        ok("POST", path, "{'" + key + "':'a b'}");
        ok("DELETE", path + "/c%2bd", "");
        assertThat(server.as("admin").delete(path + "/e+f").status()).isEqualTo(200);

        for (String name : List.of("/a+b", "/c+d", "/e+f")) {
            assertThat(ansible().delete(path + name).text()).contains("ambiguous");
            ok("GET", path + name.replace("+", "%20"), "");
        }
        server.advanceClock(Duration.ofMinutes(11));
        ok("DELETE", path + "/a+b", "");
    }
}
