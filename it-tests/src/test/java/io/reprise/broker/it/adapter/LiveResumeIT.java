package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.LiveSequenceBean;
import io.reprise.broker.it.adapter.probe.LiveSequenceChecker;
import io.reprise.broker.it.adapter.probe.LiveSequenceServlet;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that beans which subscribe without an endpoint (live beans) switch cleanly from retained or missed messages to
 * new ones. The beans are stopped and started under full publishing load.
 */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
@Tag("slow")
class LiveResumeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int BEANS = 10;
    private static final int MESSAGES = 4_000;
    private static final int PER_REQUEST = 200;

    private static final ProbeApplication publisher = ProbeApplication.shared("seam-publisher");

    private final List<ProbeApplication> beans = IntStream.range(0, BEANS)
            .mapToObj(i -> ProbeApplication.shared("seam" + i))
            .toList();

    @Deployment(testable = false)
    static WebArchive archive() {
        return publisher.archive(LiveSequenceChecker.class, LiveSequenceServlet.class);
    }

    @BeforeEach
    void deploy() {
        beans.forEach(
                bean -> bean.deploy(LiveSequenceBean.class, LiveSequenceChecker.class, LiveSequenceServlet.class));
    }

    @AfterEach
    void undeploy() {
        beans.forEach(ProbeApplication::undeploy);
    }

    private void controlDelivery(String operation, int bean) {
        List<String> path = List.of(
                "deployment", "seam" + bean + ".war", "subsystem", "ejb3", "message-driven-bean", "LiveSequenceBean");
        SharedBroker.management()
                .call(Operations.createOperation(operation, Operations.createAddress(path.toArray(String[]::new))));
    }

    /** One line of a bean's report, which covers one subject. */
    private record SubjectReport(String subject, long last, long snapshots, long recovered, String faults) {
        static SubjectReport of(String line) {
            String[] words = line.split(" ", 6);
            return new SubjectReport(
                    words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]), words[5]);
        }

        boolean isGuaranteed() {
            return subject.endsWith("guaranteed");
        }
    }

    private List<SubjectReport> reports() {
        return beans.stream()
                .flatMap(bean -> Arrays.stream(bean.get("seam").split("\n", -1)))
                .filter(line -> !line.isEmpty())
                .map(SubjectReport::of)
                .toList();
    }

    /** Uses several requests, so that their time-out catches a stalled publisher and not a busy machine. */
    private static void publish() {
        for (int sent = 0; sent < MESSAGES; sent += PER_REQUEST) {
            publisher.call("POST", "seam?after=" + sent + "&count=" + PER_REQUEST);
        }
    }

    @Test
    void restartedBeansSeeNoGapsDuplicatesOrReordering() throws Exception {
        Random random = new Random(Campaign.seed());
        CompletableFuture<?> publishing = CompletableFuture.runAsync(LiveResumeIT::publish);
        int restarts = 0;
        while (!publishing.isDone() || restarts <= BEANS) {
            int bean = random.nextInt(BEANS);
            controlDelivery("stop-delivery", bean);
            controlDelivery("start-delivery", bean);
            restarts++;
        }
        publishing.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        // Check only the guaranteed topic: a bean may have missed the last direct message while it was stopped.
        Awaitility.await("every bean to have the last guaranteed one")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(reports().stream().filter(SubjectReport::isGuaranteed))
                        .hasSize(BEANS)
                        .allMatch(report -> report.last() == MESSAGES));
        assertThat(reports()).allMatch(report -> report.faults().equals("[]"));
        assertThat(reports().stream()
                        .filter(SubjectReport::isGuaranteed)
                        .mapToLong(SubjectReport::recovered)
                        .sum())
                .as("who returned got what it had missed")
                .isPositive();
    }
}
