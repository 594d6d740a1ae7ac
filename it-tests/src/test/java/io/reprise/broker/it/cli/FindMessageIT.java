package io.reprise.broker.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.SharedBroker;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class FindMessageIT {
    private static final String VPNS = "SEMP/v2/config/msgVpns/";

    private final Cli admin = new Cli("admin");

    /** Has the roles that docs/operations.md gives on-call staff. */
    private final Cli onCall = new Cli("support");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "refunds.war").addClass(RefundBean.class);
    }

    @AfterEach
    void switchHistoryOff() {
        SharedBroker.client().changeVpn(Map.of("maxMsgHistoryUsage", 0));
    }

    @Test
    void givenOnlyACorrelationIdOnCallLearnsThatItFailedTwiceWasRetriedAndConsumed() {
        assertThat(onCall.run("message history order-1").failed(1)).contains("maxMsgHistoryUsage");
        keepHistory("default", 5);
        admin.run("log create").ok();
        eventually(() -> assertThat(onCall.run("route refunds/eu").ok()).containsPattern("refunds +queue +receives"));
        List.of("order-10", "order-1", "order-11").forEach(id -> publish("default", "refunds/eu", id));

        eventually(() -> assertThat(onCall.run("message search refunds --dead --correlation-id order-1")
                        .ok())
                .containsPattern("refunds +redelivery +order-1 +body of order-1"));
        onCall.run("dead retry refunds").ok();

        eventually(() -> assertThat(onCall.run("message history order-1").ok())
                .containsSubsequence(
                        "Matched by:",
                        "correlation id",
                        "Published, failed twice, dead-lettered, retried, acknowledged",
                        "Published by",
                        "user 'client'",
                        "Failed on queue 'refunds' in attempt 1 by client",
                        "RefundBean",
                        "Could not book",
                        "caused by java.lang.ArithmeticException: The ledger is offline",
                        "Failed on queue 'refunds' in attempt 2",
                        "Dead-lettered from queue 'refunds'",
                        "Retried from queue '#DEAD_MSG_QUEUE'",
                        "Acknowledged on queue 'refunds' in attempt 1"));

        List<JsonObject> logged = onCall.rows("message search --log --correlation-id order-1");
        assertThat(logged).hasSize(1);
        String id = logged.get(0).getString("replicationGroupMsgId");
        assertThat(onCall.rows("message search --log --message-id " + id)).isEqualTo(logged);
        Cli monitor = new Cli("monitor");
        assertThat(monitor.run("message history --id", id).ok())
                .contains("failed twice")
                .doesNotContain("order-1", "book");
        assertThat(monitor.run("message history order-1").failed(3)).contains("reprise-browse");
        assertThat(onCall.run("message history order-2").failed(5)).contains("no message with this id");
    }

    @Test
    void searchContinuesFromItsCursorAndRefusesUnclearArguments() {
        admin.run("queue create waiting").ok();
        admin.run("queue subscribe waiting wait/>").ok();
        List.of("a,*", "a,b", "a,*").forEach(id -> publish("default", "wait/1", id));

        Cli.Result first = onCall.run("message search waiting -n 1 --correlation-id a,*");
        String cursor = first.err().strip().replaceFirst(".*--cursor ", "");

        assertThat(first.ok()).hasLineCount(2);
        assertThat(onCall.rows("message search waiting --correlation-id a,* --cursor " + cursor))
                .hasSize(1);
        assertThat(onCall.run("message search waiting --selector", "JMSCorrelationID LIKE 'a%'")
                        .ok())
                .hasLineCount(4);
        assertThat(onCall.run("message search waiting --selector", "x =").failed(1))
                .contains("selector");
        onCall.run("message search waiting").failed(2);
        onCall.run("message search waiting --log --message-id m").failed(2);
        onCall.run("message history a --id 1").failed(2);
    }

    @Test
    void aFilterWithATrailingSpaceIsPointedOut() {
        admin.run("queue create typo").ok();

        assertThat(admin.run("queue subscribe typo", "typos/> ").err()).contains("Did you mean 'typos/>'?");
        assertThat(onCall.run("queue show typo").err()).contains("Did you mean 'typos/>'?");
        assertThat(onCall.run("route typos/1").out()).containsPattern("typo +queue +near-miss");
        assertThat(onCall.run("route typos/1").err()).contains("No endpoint would get");
        assertThat(admin.pipe(
                                "{\"definitionsVersion\":1,\"msgVpns\":[{\"msgVpnName\":\"default\",\"queues\":"
                                        + "[{\"queueName\":\"new\",\"subscriptions\":[{\"subscriptionTopic\":\" a\"}]}]}]}",
                                "definitions plan -")
                        .err())
                .contains("Did you mean 'a'?");
    }

    @Test
    void aHistoryBelongsToItsVpnAndIsDeletedWithIt() {
        keepHistory("default", 1);
        keepHistory("passing", 1);
        publish("passing", "nowhere", "order-3");
        assertThat(onCall.run("message history order-3 --vpn passing").ok()).contains("no subscription matches");
        onCall.run("message history order-3").failed(5);

        assertThat(Api.as("admin").delete(VPNS + "passing").status()).isEqualTo(200);
        keepHistory("passing", 1);

        onCall.run("message history order-3 --vpn passing").failed(5);
    }

    private static void keepHistory(String vpn, int quotaMb) {
        assertThat(Api.as("admin")
                        .json("PUT", VPNS + vpn, "{'closed':false,'maxMsgHistoryUsage':" + quotaMb + "}")
                        .status())
                .isEqualTo(200);
    }

    private static void publish(String vpn, String topic, String correlationId) {
        assertThat(Api.as("client")
                        .post(
                                "rest/v1/" + vpn + "/TOPIC/" + topic,
                                "body of " + correlationId,
                                "Content-Type",
                                "text/plain",
                                "Solace-Correlation-ID",
                                correlationId)
                        .status())
                .isEqualTo(200);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(45)).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
