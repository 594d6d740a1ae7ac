package io.reprise.broker.it.memory;

import static io.reprise.broker.it.suite.SuiteUsers.SUITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.InboxBean;
import io.reprise.broker.it.fixture.InboxServlet;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.TestSchema;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A grouped queue without a consumer, on a server with a heap of 256 MB and the default limits. */
@Tag("system")
class FullHeapIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MESSAGES_BETWEEN_CHECKS = 50_000;

    /** Without a refusal, the heap is full at about twice this. */
    private static final long MAX_MESSAGES = 3_000_000;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final WildFlyServer server = WildFlyServer.create(SuiteServer.settings(
                    Path.of("target", "it", "full-heap"), TestSchema.create())
            .withJavaOptions("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1"));

    @BeforeEach
    void start() {
        server.start();
        SuiteServer.install(server.management(), BrokerEar.file());
        broker().awaitReady(TIMEOUT);
        broker().createReplayLog("all", Map.of("maxSpoolUsage", 5_000));
        broker().createQueue(
                        BacklogServlet.QUEUE,
                        Map.of("accessType", "non-exclusive", "groupOrderEnabled", true, "respectTtlEnabled", true));
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "depot.war")
                        .addClasses(BacklogServlet.class, InboxBean.class, InboxServlet.class)
                        .addClass(InboxBean.class.getPackageName() + ".Inbox"));
        await().atMost(TIMEOUT).until(() -> broker().hasQueue("inbox"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    @Timeout(900)
    void aSenderIsRefusedWhileABeanWorksAndTheQueueDrainsExactlyAfterAKill() throws Exception {
        long sent = 0;
        while (batch("send", sent).equals(BacklogServlet.DONE)) {
            sent += BacklogServlet.BATCH;
            assertThat(sent).isLessThan(MAX_MESSAGES);
            if (sent % MESSAGES_BETWEEN_CHECKS == 0) {
                assertBeanWorks();
            }
        }
        System.out.println("Refused after " + sent + " messages");
        assertThat(sent).isGreaterThan(1_000_000);
        assertOnlyTheBacklogIsRefused(sent);

        server.kill();
        server.start();
        broker().awaitReady(TIMEOUT);

        assertOnlyTheBacklogIsRefused(sent);
        for (long received = 0; received < sent; received += BacklogServlet.BATCH) {
            assertThat(batch("receive", received)).isEqualTo(BacklogServlet.DONE);
        }
        assertThat(broker().depth(BacklogServlet.QUEUE)).isZero();
        await().atMost(TIMEOUT).until(() -> broker().alarms("heap-filling").isEmpty());
        assertThat(batch("send", sent)).isEqualTo(BacklogServlet.DONE);
    }

    private void assertOnlyTheBacklogIsRefused(long sent) throws Exception {
        assertThat(batch("send", sent)).isNotEqualTo(BacklogServlet.DONE);
        assertThatThrownBy(() -> broker().sendToQueue(BacklogServlet.QUEUE, "one more"))
                .hasMessageContainingAll("503", "parcels", "reprise.engine.backlogMemory");
        assertThat(broker().depth(BacklogServlet.QUEUE)).isEqualTo(sent);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(broker().alarms("heap-filling"))
                        .anyMatch(detail -> detail.contains("queue 'parcels' takes the most")));
        assertBeanWorks();
    }

    private void assertBeanWorks() throws Exception {
        String text = UUID.randomUUID().toString();
        broker().sendToQueue("inbox", text);
        broker().awaitDrained("inbox", TIMEOUT);
        assertThat(request("GET", "inbox")).contains(text);
    }

    private RepriseClient broker() {
        return new RepriseClient(server.httpUri(), SUITE.name(), SUITE.password());
    }

    private String batch(String action, long first) throws Exception {
        return request("POST", action + "?first=" + first);
    }

    private String request(String method, String path) throws Exception {
        return http.send(
                        HttpRequest.newBuilder(server.httpUri().resolve("/depot/" + path))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
