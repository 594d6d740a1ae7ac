package io.reprise.broker.web.management.spool;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigEndpointsTest {
    private static final String QUEUES = "SEMP/v2/config/msgVpns/default/queues";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void createsAQueueWithDefaultsForOmittedAttributes() {
        TestResponse answer = server.as("admin").json("POST", QUEUES, "{'queueName':'orders','maxBindCount':7}");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        assertThat(answer.data().getString("queueName")).isEqualTo("orders");
        assertThat(answer.data().getString("msgVpnName")).isEqualTo("default");
        assertThat(answer.data().getInt("maxBindCount")).isEqualTo(7);
        assertThat(answer.data().getInt("maxMsgSpoolUsage")).isEqualTo(5000);
        assertThat(answer.data().getBoolean("ingressEnabled")).isTrue();
        EndpointView created =
                server.vpn().endpoint(EndpointKind.QUEUE, "orders").orElseThrow();
        assertThat(created.settings().maxBindCount()).isEqualTo(7);
        assertThat(answer.etag()).isEqualTo("\"" + created.version() + "\"");
    }

    @Test
    void aQueueThatIsCreatedWithOnlyItsNameStoresWhatIsSentToIt() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'orders'}");

        for (int i = 0; i < 20; i++) {
            assertThat(server.as("client")
                            .post("rest/v1/default/QUEUE/orders", "x")
                            .status())
                    .isEqualTo(200);
        }

        assertThat(server.vpn().endpointStatistics(EndpointKind.QUEUE, "orders").spooledMsgCount())
                .isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"PUT,2,900,2000000", "PATCH,2,900,2000000", "PUT,7,900,900", "PUT,2,800,800", "PUT,,900,900"})
    void queueThatIsReadAndWrittenBackGetsTheQuotaThatWasChanged(
            String method, @Nullable Integer megabytes, int bytes, long expected) {
        var body = Json.createObjectBuilder(server.as("admin")
                        .json("POST", QUEUES, "{'queueName':'orders','maxMsgSpoolUsage':7,'maxMsgSpoolBytes':900}")
                        .data())
                .add("maxMsgSpoolBytes", bytes)
                .remove("maxMsgSpoolUsage");
        if (megabytes != null) {
            body.add("maxMsgSpoolUsage", megabytes);
        }

        assertThat(server.as("admin")
                        .json(method, QUEUES + "/orders", body.build().toString())
                        .status())
                .isEqualTo(200);

        EndpointView stored =
                server.vpn().endpoint(EndpointKind.QUEUE, "orders").orElseThrow();
        assertThat(stored.settings().maxSpoolBytes()).isEqualTo(expected);
    }

    @Test
    void responseUsesTheSempEnvelopeWithLinks() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'orders'}");

        JsonObject envelope = server.as("monitor").get(QUEUES + "/orders").json();

        String root = server.as("monitor").root() + QUEUES;
        assertThat(envelope.getJsonObject("links").getString("uri")).isEqualTo(root + "/orders");
        assertThat(envelope.getJsonObject("links").getString("subscriptionsUri"))
                .isEqualTo(root + "/orders/subscriptions");
        assertThat(envelope.getJsonObject("meta").toString())
                .isEqualTo("{\"request\":{\"method\":\"GET\",\"uri\":\"" + root + "/orders\"},\"responseCode\":200}");
    }

    @Test
    void topicEndpointsUseTheirOwnAttributeNames() {
        TestResponse answer = server.as("admin")
                .json(
                        "POST",
                        "SEMP/v2/config/msgVpns/default/topicEndpoints",
                        "{'topicEndpointName':'t','maxSpoolUsage':9,"
                                + "'rejectMsgToSenderOnDiscardBehavior':'when-topic-endpoint-enabled'}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getInt("maxSpoolUsage")).isEqualTo(9);
        assertThat(answer.data().getInt("maxBindCount")).isEqualTo(1);
        assertThat(server.vpn().endpoint(EndpointKind.TOPIC_ENDPOINT, "t")).isPresent();
    }

    @Test
    void acceptsPercentEncodedNamesWithSlashesAndSpaces() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'a/b c+d%ü'}");

        TestResponse answer = server.as("admin").get(QUEUES + "/a%2Fb%20c+d%25%C3%BC");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getString("queueName")).isEqualTo("a/b c+d%ü");
        assertThat(answer.json().getJsonObject("links").getString("uri")).endsWith("/a%2Fb%20c%2Bd%25%C3%BC");
    }

    @Test
    void refusesAnExistingName() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'orders','maxBindCount':7}");

        TestResponse answer = server.as("admin").json("POST", QUEUES, "{'queueName':'orders','maxBindCount':8}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("10 ALREADY_EXISTS");
        assertThat(settings("orders").maxBindCount()).isEqualTo(7);
    }

    @Test
    void reportsAllValidationErrorsTogetherAndCreatesNothing() {
        TestResponse answer = server.as("admin")
                .json(
                        "POST",
                        QUEUES + "?colour=red",
                        "{'queueName':'a*b','msgVpnName':'elsewhere','size':3,'maxBindCount':-1,'egressEnabled':'yes'}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(answer.sempDescription())
                .contains("parameter colour: unknown")
                .contains("endpoint name 'a*b'")
                .contains("msgVpnName: 'elsewhere'; allowed: 'default'")
                .contains("size = 3")
                .contains("maxBindCount = -1; allowed: 0–10000")
                .contains("egressEnabled = 'yes'; allowed: true, false");
        assertThat(queueNames()).containsExactly("#DEAD_MSG_QUEUE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                                | 228 MISSING_PARAMETER | queueName is missing
            {'queueName':5}                                   | 11 INVALID_PARAMETER  | queueName: 5; allowed: text
            {'queueName':''}                                  | 11 INVALID_PARAMETER  | 0 characters
            {'queueName':'#mine'}                             | 11 INVALID_PARAMETER  | leading #
            {'queueName':'/a'}                                | 11 INVALID_PARAMETER  | leading or trailing /
            {'queueName':'q','partitionCount':1001}           | 11 INVALID_PARAMETER  | partitionCount = 1001
            {'queueName':'q','deliveryDelay':-3}              | 11 INVALID_PARAMETER  | deliveryDelay = -3
            {'queueName':'q','deliveryCountEnabled':true}     | 14 NOT_SUPPORTED      | deliveryCountEnabled
            {'queueName':'q','maxMsgSize':1.5}                | 11 INVALID_PARAMETER  | maxMsgSize = 1.5
            {'queueName':'q','maxMsgSize':null}               | 11 INVALID_PARAMETER  | maxMsgSize = null
            {'queueName':'q'                                  | 27 PARSE_ERROR        | the request's body
            {'queueName':'q'} {}                              | 27 PARSE_ERROR        | the request's body
            {'queueName':'q','queueName':'r'}                 | 27 PARSE_ERROR        | the request's body
            {'queueName':'q',}                                | 27 PARSE_ERROR        | at line 1, column 18, expected string
            // comment                                        | 27 PARSE_ERROR        | unexpected '/' at line 1, column 1
            ['queueName']                                     | 27 PARSE_ERROR        | it does not begin with {
            q                                                 | 27 PARSE_ERROR        | the request's body
            """)
    void invalidBodyIsRejectedWithASpecificError(String body, String error, String text) {
        TestResponse answer = server.as("admin").json("POST", QUEUES, body);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo(error);
        assertThat(answer.sempDescription()).contains(text);
        assertThat(queueNames()).containsExactly("#DEAD_MSG_QUEUE");
    }

    @Test
    void acceptsAnUnsupportedSempAttributeWithItsDefaultValue() {
        TestResponse answer = server.as("admin")
                .json(
                        "POST",
                        QUEUES,
                        "{'queueName':'q','deliveryCountEnabled':false,'partitionCount':0,"
                                + "'eventBindCountThreshold':{'setPercent':80,'clearPercent':60}}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    @Test
    void rejectsDeeplyNestedOrOversizedJson() {
        TestResponse deep = server.as("admin").json("POST", QUEUES, "{'a':".repeat(5000) + "1" + "}".repeat(5000));
        TestResponse large = server.as("admin").json("POST", QUEUES, "{'queueName':'" + "x".repeat(1 << 20) + "'}");
        TestResponse digits =
                server.as("admin").json("POST", QUEUES, "{'queueName':'q','maxMsgSize':" + "9".repeat(100_000) + "}");

        assertThat(deep.sempError()).isEqualTo("27 PARSE_ERROR");
        assertThat(large.sempError()).isEqualTo("27 PARSE_ERROR");
        assertThat(digits.sempError()).isIn("11 INVALID_PARAMETER", "27 PARSE_ERROR");
        assertThat(queueNames()).containsExactly("#DEAD_MSG_QUEUE");
    }

    @Test
    void patchChangesOnlyTheGivenAttributes() {
        TestResponse first =
                server.as("admin").json("POST", QUEUES, "{'queueName':'q','maxBindCount':7,'maxMsgSize':100}");

        TestResponse answer = server.as("admin").json("PATCH", QUEUES + "/q", "{'maxBindCount':8,'queueName':'q'}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.header("ETag")).isEqualTo(first.etagAfter(1));
        assertThat(settings("q").maxBindCount()).isEqualTo(8);
        assertThat(settings("q").maxMsgSizeBytes()).isEqualTo(100);
    }

    @Test
    void refusesToRename() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");

        TestResponse answer = server.as("admin").json("PATCH", QUEUES + "/q", "{'queueName':'r'}");

        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(answer.sempDescription()).isEqualTo("queueName: 'r'; allowed: 'q', as in the path, or absent");
    }

    @Test
    void putResetsOmittedAttributesToDefaults() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q','maxBindCount':7,'maxMsgSize':100}");

        TestResponse answer = server.as("admin").json("PUT", QUEUES + "/q", "{'maxBindCount':8}");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(settings("q").maxBindCount()).isEqualTo(8);
        assertThat(settings("q").maxMsgSizeBytes()).isEqualTo(10_000_000);
    }

    @Test
    void putCreatesAMissingQueue() {
        TestResponse answer = server.as("admin").json("PUT", QUEUES + "/new", "{}");
        TestResponse reserved = server.as("admin").json("PUT", QUEUES + "/%23new", "{}");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(reserved.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(queueNames()).containsExactly("#DEAD_MSG_QUEUE", "new");
    }

    @Test
    void deleteRemovesTheQueue() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");

        TestResponse answer = server.as("admin").delete(QUEUES + "/q");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().getJsonObject("data")).isEmpty();
        assertThat(server.vpn().endpoint(EndpointKind.QUEUE, "q")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"GET", "PATCH", "DELETE"})
    void answers400WithCode6ForAMissingObjectAsSempDoes(String method) {
        TestResponse answer = server.as("admin").json(method, QUEUES + "/none", "{}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(answer.sempDescription()).isEqualTo("queue 'none' of VPN 'default' does not exist");
    }

    @ParameterizedTest
    @CsvSource({"GET", "POST", "PUT", "PATCH", "DELETE"})
    void refusesAMissingVpnForEveryVerb(String method) {
        String path = "SEMP/v2/config/msgVpns/none/queues" + (method.equals("POST") ? "" : "/q");

        TestResponse answer = server.as("admin").json(method, path, "{'queueName':'q'}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("6 NOT_FOUND");
    }

    @Test
    void staleIfMatchFailsWith412() {
        TestResponse first = server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");
        server.as("admin").json("PATCH", QUEUES + "/q", "{'maxBindCount':2}", "If-Match", first.etag());

        TestResponse patch =
                server.as("admin").json("PATCH", QUEUES + "/q", "{'maxBindCount':3}", "If-Match", first.etag());
        TestResponse put =
                server.as("admin").json("PUT", QUEUES + "/q", "{'maxBindCount':3}", "If-Match", first.etag());
        TestResponse delete = server.as("admin").delete(QUEUES + "/q", "If-Match", first.etag());
        TestResponse putMissing = server.as("admin").json("PUT", QUEUES + "/r", "{}", "If-Match", first.etag());

        assertThat(List.of(patch.status(), put.status(), delete.status(), putMissing.status()))
                .containsOnly(412);
        assertThat(patch.sempError()).isEqualTo("89 NOT_ALLOWED");
        assertThat(patch.sempDescription()).contains("queue 'q'").contains("ETag " + first.etagAfter(1));
        assertThat(settings("q").maxBindCount()).isEqualTo(2);
        assertThat(server.vpn().endpoint(EndpointKind.QUEUE, "r")).isEmpty();
        assertThat(server.as("admin")
                        .delete(QUEUES + "/q", "If-Match", first.etagAfter(1))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void deleteWithIfMatchFailsAfterAConcurrentChange() {
        TestResponse first = server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");
        changeBefore("deleteEndpoint", Map.of("maxBindCount", 2));

        TestResponse answer = server.as("admin").delete(QUEUES + "/q", "If-Match", first.etag());

        assertThat(answer.status()).isEqualTo(412);
        assertThat(settings("q").maxBindCount()).isEqualTo(2);
    }

    @Test
    void deletesTheNewestVersionWithoutIfMatch() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");
        changeBefore("deleteEndpoint", Map.of("maxBindCount", 2));

        assertThat(server.as("admin").delete(QUEUES + "/q").status()).isEqualTo(200);
        assertThat(server.vpn().endpoint(EndpointKind.QUEUE, "q")).isEmpty();
    }

    @Test
    void putWithIfNoneMatchDoesNotReplaceAnExistingQueue() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");

        TestResponse existing =
                server.as("admin").json("PUT", QUEUES + "/q", "{'maxBindCount':3}", "If-None-Match", "*");
        TestResponse missing = server.as("admin").json("PUT", QUEUES + "/r", "{}", "If-None-Match", "*");

        assertThat(existing.status()).isEqualTo(412);
        assertThat(settings("q").maxBindCount()).isEqualTo(1000);
        assertThat(missing.status()).isEqualTo(200);
    }

    @Test
    void getWithCurrentEtagReturns304() {
        TestResponse first = server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");

        TestResponse answer = server.as("monitor").get(QUEUES + "/q", "If-None-Match", first.etag());

        assertThat(answer.status()).isEqualTo(304);
        assertThat(answer.text()).isEmpty();
    }

    @Test
    void patchIsRetriedAfterAConcurrentChange() {
        server.as("admin").json("POST", QUEUES, "{'queueName':'q'}");
        changeBefore("changeEndpoint", Map.of("maxMsgSize", 5));

        TestResponse answer = server.as("admin").json("PATCH", QUEUES + "/q", "{'maxBindCount':3}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(settings("q").maxBindCount()).isEqualTo(3);
        assertThat(settings("q").maxMsgSizeBytes()).isEqualTo(5);
    }

    @Test
    void rejectsUnsupportedContentTypeAndMethod() {
        TestResponse type = server.as("admin").post(QUEUES, "queueName=q", "Content-Type", "text/plain");
        TestResponse method = server.as("admin").json("PUT", QUEUES, "{}");

        assertThat(type.status()).isEqualTo(415);
        assertThat(type.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(method.status()).isEqualTo(405);
        assertThat(method.sempError()).isEqualTo("89 NOT_ALLOWED");
        assertThat(method.header("Allow")).contains("GET").contains("POST");
        assertThat(queueNames()).containsExactly("#DEAD_MSG_QUEUE");
    }

    private void changeBefore(String method, Map<String, ?> change) {
        server.engine()
                .beforeNext(
                        VpnEndpoints.class,
                        method,
                        () -> server.engine().changeEndpoint(EndpointKind.QUEUE, "q", change));
    }

    private List<String> queueNames() {
        return server.vpn().endpoints(EndpointKind.QUEUE, "", 100).stream()
                .map(EndpointView::name)
                .toList();
    }

    private EndpointSettings settings(String queue) {
        return server.vpn().endpoint(EndpointKind.QUEUE, queue).orElseThrow().settings();
    }

    @ParameterizedTest
    @CsvSource({"POST,'',,40", "POST,'',0,0", "PUT,/orders,,40", "PUT,/orders,0,0", "PUT,/orders,3,3"})
    void theVpnsDefaultsApplyUnlessTheRequestNamesAValue(
            String method, String path, @Nullable Integer named, int expected) {
        server.as("admin").json("PATCH", "SEMP/v2/config/msgVpns/default", "{'defaultMaxRedelivery':40}");
        String body = "{'queueName':'orders'" + (named == null ? "" : ",'maxRedelivery':" + named) + "}";

        JsonObject created =
                server.as("admin").json(method, QUEUES + path, body).data();

        assertThat(created.getInt("maxRedelivery")).isEqualTo(expected);
        assertThat(server.as("admin").json("PUT", QUEUES + "/orders", body).data())
                .isEqualTo(created);
    }

    /** The console shows the warnings of both, and drops those that are equal. */
    @ParameterizedTest
    @CsvSource({"queues,queueName,maxMsgSpoolUsage", "topicEndpoints,topicEndpointName,maxSpoolUsage"})
    void aQuotaOfZeroGivesTheWarningOfADryRun(String collection, String nameField, String quota) {
        String vpn = "SEMP/v2/config/msgVpns/default/";
        String body = "{'%s':'last','%s':0,'ingressEnabled':true,'egressEnabled':true}".formatted(nameField, quota);
        String document =
                "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','%s':[%s]}]}".formatted(collection, body);
        var admin = server.as("admin");
        var planned = admin.json("PUT", vpn + "definitions?dryRun=true&onConflict=keep", document)
                .meta()
                .getJsonArray("warnings");
        String path = vpn + collection + "/last";

        assertThat(planned.getString(0)).contains("does not mean unlimited");
        assertThat(admin.json("POST", vpn + collection, body).meta()).containsEntry("warnings", planned);
        assertThat(admin.json("PATCH", path, "{'" + quota + "':1}").meta()).doesNotContainKey("warnings");
        assertThat(admin.json("PATCH", path, body).meta()).containsEntry("warnings", planned);
        assertThat(admin.json("PUT", path, body).meta()).containsEntry("warnings", planned);
    }
}
