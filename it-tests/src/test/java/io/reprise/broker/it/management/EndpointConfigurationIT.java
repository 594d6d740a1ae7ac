package io.reprise.broker.it.management;

import static io.reprise.broker.it.fixture.Api.QUEUES;
import static io.reprise.broker.it.fixture.Api.as;
import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests endpoint configuration against a running broker: every HTTP method, every rejection, and that a rejected
 * request changes nothing.
 */
@RunAsClient
class EndpointConfigurationIT extends ManagementSuite {
    /** The server has its own handling of merge-patch bodies, which the broker disables. */
    @Test
    void mergePatchChangesOnlyGivenAttributes() {
        Api.createQueue("merged", "'maxBindCount':7");

        ApiResponse response = as("admin")
                .call(
                        "PATCH",
                        QUEUES + "/merged",
                        BodyPublishers.ofString("{\"maxRedelivery\":3}"),
                        "Content-Type",
                        "application/merge-patch+json");

        assertThat(response.status()).as(response.text()).isEqualTo(200);
        assertThat(response.data().getInt("maxRedelivery")).isEqualTo(3);
        assertThat(response.data().getInt("maxBindCount")).isEqualTo(7);
    }

    @Test
    void queueCanBeCreatedReadPatchedReplacedAndDeleted() {
        ApiResponse created = as("admin").json("POST", QUEUES, "{'queueName':'life','maxBindCount':7}");
        ApiResponse read = as("monitor").get(QUEUES + "/life");
        ApiResponse changed = as("admin").json("PATCH", QUEUES + "/life", "{'ingressEnabled':false}");
        ApiResponse replaced = as("admin").json("PUT", QUEUES + "/life", "{'maxMsgSize':100}");
        ApiResponse deleted = as("admin").delete(QUEUES + "/life");
        ApiResponse gone = as("monitor").get(QUEUES + "/life");

        assertThat(created.status()).as(created.text()).isEqualTo(200);
        assertThat(read.data()).isEqualTo(created.data());
        assertThat(read.header("ETag")).isEqualTo(created.header("ETag"));
        assertThat(changed.data().getInt("maxBindCount")).isEqualTo(7);
        assertThat(changed.data().getBoolean("ingressEnabled")).isFalse();
        assertThat(changed.header("ETag")).isNotEqualTo(created.header("ETag"));
        assertThat(replaced.data().getInt("maxMsgSize")).isEqualTo(100);
        assertThat(replaced.data().getInt("maxBindCount")).isEqualTo(1000);
        assertThat(replaced.data().getBoolean("ingressEnabled")).isTrue();
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(gone.sempError()).isEqualTo("400 6 NOT_FOUND");
    }

    @Test
    void topicEndpointCanBeCreatedSubscribedPatchedAndDeleted() {
        String endpoints = "SEMP/v2/config/msgVpns/default/topicEndpoints";

        ApiResponse created =
                as("admin").json("POST", endpoints, "{'topicEndpointName':'a/b','maxSpoolUsage':9,'maxBindCount':1}");
        ApiResponse subscribed =
                as("admin").json("POST", endpoints + "/a%2Fb/subscriptions", "{'subscriptionTopic':'te/one'}");
        as("client").post("rest/v1/default/TOPIC/te/one", "x");
        ApiResponse refused = as("client").post("rest/v1/default/QUEUE/a%2Fb", "x");
        as("admin")
                .json(
                        "PATCH",
                        endpoints + "/a%2Fb",
                        "{'ingressEnabled':false,'rejectMsgToSenderOnDiscardBehavior':'never'}");
        as("client").post("rest/v1/default/TOPIC/te/one", "x");
        ApiResponse statistics = as("monitor").get("SEMP/v2/monitor/msgVpns/default/topicEndpoints/a%2Fb");
        ApiResponse deleted = as("admin").delete(endpoints + "/a%2Fb");

        assertThat(created.status()).as(created.text()).isEqualTo(200);
        assertThat(created.data().getInt("maxSpoolUsage")).isEqualTo(9);
        assertThat(subscribed.status()).as(subscribed.text()).isEqualTo(200);
        assertThat(refused.problem()).isEqualTo("404 no-such-queue");
        assertThat(statistics.data().getInt("spooledMsgCount")).isEqualTo(1);
        assertThat(deleted.status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "a b+c", "100%", "Übung", "[x]{y}", "a,b\\c", "..", "a#b"})
    void queueNameWithSpecialCharactersIsAccepted(String name) {
        ApiResponse created = as("admin").json("POST", QUEUES, "{'queueName':'" + name.replace("\\", "\\\\") + "'}");
        ApiResponse read = as("monitor").get(QUEUES + "/" + Api.encoded(name).replace(".", "%2E"));
        ApiResponse deleted =
                as("admin").delete(QUEUES + "/" + Api.encoded(name).replace(".", "%2E"));

        assertThat(created.status()).as(created.text()).isEqualTo(200);
        assertThat(read.status()).as(read.text()).isEqualTo(200);
        assertThat(read.data().getString("queueName")).isEqualTo(name);
        assertThat(deleted.status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POST   |            | {'queueName':'kept'}                     | 400 10 ALREADY_EXISTS     | kept
            POST   |            | {}                                       | 400 228 MISSING_PARAMETER | queueName is missing
            POST   |            | {'queueName':'a*'}                       | 400 11 INVALID_PARAMETER  | endpoint name 'a*'
            POST   |            | {'queueName':'#a'}                       | 400 11 INVALID_PARAMETER  | leading #
            POST   |            | {'queueName':'q','size':1,'owner':2}     | 400 11 INVALID_PARAMETER  | owner = 2
            POST   |            | {'queueName':'q','prefetch':'some'}      | 400 11 INVALID_PARAMETER  | none, 0–1000000
            POST   |            | {'queueName':'q','partitionCount':1001}  | 400 11 INVALID_PARAMETER  | partitionCount = 1001
            POST   |            | {'queueName':'q','deadMsgQueue':'none'}  | 400 11 INVALID_PARAMETER  | 'none', which does not exist
            POST   |            | {'queueName':'q','deadMsgQueue':'q'}     | 400 11 INVALID_PARAMETER  | q -> q
            DELETE | /%23DEAD_MSG_QUEUE |                                  | 400 89 NOT_ALLOWED        | can't be deleted
            POST   |            | {'queueName':                            | 400 27 PARSE_ERROR        | the request's body
            POST   | ?x=1       | {'queueName':'q'}                        | 400 11 INVALID_PARAMETER  | parameter x: unknown
            POST   |            | {'queueName':'q','maxMsgSize':2000000001} | 400 11 INVALID_PARAMETER | 0–2000000000
            PATCH  | /kept      | {'maxBindCount':-1}                      | 400 11 INVALID_PARAMETER  | maxBindCount = -1
            PATCH  | /kept      | {'queueName':'other'}                    | 400 11 INVALID_PARAMETER  | as in the path
            PATCH  | /none      | {'maxBindCount':1}                       | 400 6 NOT_FOUND           | queue 'none'
            PUT    | /kept      | {'maxBindCount':10001}                   | 400 11 INVALID_PARAMETER  | 0–10000
            PUT    | /%23x      | {}                                       | 400 11 INVALID_PARAMETER  | leading #
            DELETE | /none      |                                          | 400 6 NOT_FOUND           | queue 'none'
            DELETE | /kept?x=1  |                                          | 400 11 INVALID_PARAMETER  | parameter x: unknown
            PUT    |            | {}                                       | 405 89 NOT_ALLOWED        | no such method
            """)
    void invalidRequestIsRejectedWithItsCauseAndChangesNothing(
            String method, String path, String body, String error, String text) {
        as("admin").json("PUT", QUEUES + "/kept", "{'maxBindCount':3}");
        String before = listQueues();

        ApiResponse response = as("admin").json(method, QUEUES + (path == null ? "" : path), body == null ? "" : body);

        assertThat(response.sempError()).as(response.text()).isEqualTo(error);
        assertThat(response.sempText()).contains(text);
        assertThat(listQueues()).isEqualTo(before);
    }

    @Test
    void failedPreconditionRejectsTheChange() {
        String version = as("admin").json("PUT", QUEUES + "/seen", "{}").header("ETag");
        as("admin").json("PATCH", QUEUES + "/seen", "{'maxBindCount':2}", "If-Match", version);

        ApiResponse stale = as("admin").json("PATCH", QUEUES + "/seen", "{'maxBindCount':3}", "If-Match", version);
        ApiResponse staleDelete = as("admin").delete(QUEUES + "/seen", "If-Match", version);
        ApiResponse exists = as("admin").json("PUT", QUEUES + "/seen", "{}", "If-None-Match", "*");

        String currentVersion = as("monitor").get(QUEUES + "/seen").header("ETag");
        ApiResponse weak = as("admin").delete(QUEUES + "/seen", "If-Match", "W/" + currentVersion);
        ApiResponse matchingVersion = as("admin")
                .json("PUT", QUEUES + "/seen", "{}", "If-None-Match", "\"0\"", "If-None-Match", currentVersion);
        ApiResponse malformed = as("admin").delete(QUEUES + "/seen", "If-Match", currentVersion.replace("\"", ""));

        assertThat(List.of(
                        stale.sempError(),
                        staleDelete.sempError(),
                        exists.sempError(),
                        weak.sempError(),
                        matchingVersion.sempError()))
                .containsOnly("412 89 NOT_ALLOWED");
        assertThat(malformed.sempError()).isEqualTo("400 11 INVALID_PARAMETER");
        assertThat(as("monitor").get(QUEUES + "/seen").data().getInt("maxBindCount"))
                .isEqualTo(2);
    }

    @Test
    void concurrentPatchesOfDifferentAttributesLoseNoUpdate() {
        as("admin").json("PUT", QUEUES + "/shared", "{}");

        CompletableFuture<?> firstWriter = CompletableFuture.runAsync(() -> patchEach("maxBindCount"));
        CompletableFuture<?> secondWriter = CompletableFuture.runAsync(() -> patchEach("maxMsgSize"));
        CompletableFuture.allOf(firstWriter, secondWriter).join();

        assertThat(as("monitor").get(QUEUES + "/shared").data().getInt("maxBindCount"))
                .isEqualTo(20);
        assertThat(as("monitor").get(QUEUES + "/shared").data().getInt("maxMsgSize"))
                .isEqualTo(20);
    }

    private static void patchEach(String attribute) {
        for (int value = 1; value <= 20; value++) {
            ApiResponse response = as("admin").json("PATCH", QUEUES + "/shared", "{'" + attribute + "':" + value + "}");
            assertThat(response.status()).as(response.text()).isEqualTo(200);
        }
    }

    @Test
    void addedAndDeletedSubscriptionsTakeEffectImmediately() {
        Api.createQueue("sub");
        String subscriptions = QUEUES + "/sub/subscriptions";
        as("admin").json("POST", subscriptions, "{'subscriptionTopic':'s/*/>'}");
        as("admin").json("PUT", subscriptions + "/!s%2Fx%2F%3E", "{}");

        as("client").post("rest/v1/default/TOPIC/s/a/1", "x");
        as("client").post("rest/v1/default/TOPIC/s/x/1", "x");
        long matchedDepth = depth("sub");
        ApiResponse listed = as("monitor").get(subscriptions + "?count=1");
        ApiResponse secondPage = as("monitor").get(subscriptions + "?" + listed.nextPage());
        ApiResponse duplicate = as("admin").json("POST", subscriptions, "{'subscriptionTopic':'s/*/>'}");
        ApiResponse deleted = as("admin").delete(subscriptions + "/s%2F*%2F%3E");
        ApiResponse deletedTwice = as("admin").delete(subscriptions + "/s%2F*%2F%3E");
        as("client").post("rest/v1/default/TOPIC/s/a/2", "x");

        assertThat(matchedDepth).isEqualTo(1);
        assertThat(listed.column("subscriptionTopic")).containsExactly("!s/x/>");
        assertThat(secondPage.column("subscriptionTopic")).containsExactly("s/*/>");
        assertThat(duplicate.sempError()).isEqualTo("400 10 ALREADY_EXISTS");
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(deletedTwice.sempError()).isEqualTo("400 6 NOT_FOUND");
        assertThat(depth("sub")).isEqualTo(1);
    }

    @Test
    void deleteMsgsPurgesQueueAndRejectsUnknownAttribute() {
        Api.createQueue("full");
        for (int i = 0; i < 3; i++) {
            as("client").post("rest/v1/default/QUEUE/full", "x");
        }

        ApiResponse refused =
                as("operator").json("PUT", "SEMP/v2/action/msgVpns/default/queues/full/deleteMsgs", "{'all':true}");
        long depthAfterRefusal = depth("full");
        ApiResponse purged = as("operator").json("PUT", "SEMP/v2/action/msgVpns/default/queues/full/deleteMsgs", "{}");

        assertThat(refused.sempError()).isEqualTo("400 11 INVALID_PARAMETER");
        assertThat(depthAfterRefusal).isEqualTo(3);
        assertThat(purged.status()).as(purged.text()).isEqualTo(200);
        assertThat(purged.data().getInt("deletedMsgCount")).isEqualTo(3);
        assertThat(depth("full")).isZero();
    }

    @Test
    void deadLetteredMessageIsListedAndRetriedToSourceQueue() {
        String dmqPath = "default/queues/%23DEAD_MSG_QUEUE";
        as("operator").json("PUT", "SEMP/v2/action/msgVpns/" + dmqPath + "/deleteMsgs", "{}");
        as("admin").json("PUT", QUEUES + "/mortal", "{'ingressEnabled':true,'respectTtlEnabled':true}");
        as("client").post("rest/v1/default/QUEUE/mortal", "x", "Solace-Time-To-Live-In-ms", "1");
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .until(() -> depth("mortal") == 0 && depth("#DEAD_MSG_QUEUE") == 1);
        as("admin").json("PATCH", QUEUES + "/mortal", "{'respectTtlEnabled':false}");

        ApiResponse deadMessages =
                as("monitor").get("SEMP/v2/monitor/msgVpns/" + dmqPath + "/msgs?where=deathReason==ttl");
        ApiResponse denied = as("monitor").json("PUT", "SEMP/v2/action/msgVpns/" + dmqPath + "/retryMsgs", "{}");
        ApiResponse bad = as("operator")
                .json("PUT", "SEMP/v2/action/msgVpns/" + dmqPath + "/retryMsgs", "{'selector':'JMSPriority >'}");
        ApiResponse retried = as("operator").json("PUT", "SEMP/v2/action/msgVpns/" + dmqPath + "/retryMsgs", "{}");
        ApiResponse alarms = as("monitor").get("SEMP/v2/monitor/msgVpns/default/alarms");

        assertThat(deadMessages.column("deathEndpointName"))
                .as(deadMessages.text())
                .containsExactly("mortal");
        assertThat(denied.status()).as(denied.text()).isEqualTo(403);
        assertThat(bad.sempError()).as(bad.text()).isEqualTo("400 11 INVALID_PARAMETER");
        assertThat(retried.data().getInt("retriedMsgCount")).as(retried.text()).isEqualTo(1);
        assertThat(depth("mortal")).isEqualTo(1);
        assertThat(depth("#DEAD_MSG_QUEUE")).isZero();
        assertThat(alarms.status()).as(alarms.text()).isEqualTo(200);
    }

    @Test
    void pagingHasNoDuplicatesOrGapsWhileQueuesAreCreatedAndDeleted() {
        TreeSet<String> untouched = new TreeSet<>();
        for (int i = 0; i < 40; i++) {
            String name = "page-%02d".formatted(i);
            as("admin").json("PUT", QUEUES + "/" + name, "{}");
            if (i % 2 == 0) {
                untouched.add(name);
            }
        }
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<?> churn = CompletableFuture.runAsync(() -> recreateQueuesUntil(done));

        List<String> seen = new ArrayList<>();
        String next = "count=3&where=queueName==page-*";
        while (!next.isEmpty()) {
            ApiResponse page = as("monitor").get(QUEUES + "?" + next);
            assertThat(page.status()).as(page.text()).isEqualTo(200);
            seen.addAll(page.column("queueName"));
            next = page.nextPage();
        }
        done.set(true);
        churn.join();

        assertThat(seen).doesNotHaveDuplicates().isSorted().containsAll(untouched);
    }

    private static void recreateQueuesUntil(AtomicBoolean done) {
        for (int i = 1; !done.get(); i = (i + 2) % 40) {
            String path = QUEUES + "/page-%02d".formatted(i);
            as("admin").delete(path);
            as("admin").json("PUT", path, "{}");
        }
    }

    private static String listQueues() {
        return as("monitor")
                .get(QUEUES + "?count=100")
                .json()
                .getJsonArray("data")
                .toString();
    }
}
