package io.reprise.broker.engine.metrics;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.MetricDetails;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Prometheus drops a whole scrape that exceeds its job's {@code sample_limit}, so a scrape must keep its size of release 1.5.0, or stay close to it on a new database. */
class ScrapeSizeTest {
    private static final int BUDGET = 150;

    /** The counts of what is omitted or in trouble, and of failovers. */
    private static final int NEW_COUNTS = 4;

    private final MonitoredCluster broker = new MonitoredCluster(new Recording(), 1, FormatLevel.LATEST);

    @AfterEach
    void close() {
        broker.close();
    }

    /** Measured on release 1.5.0 with the queues of this class, to which the VPN adds its dead message queue. */
    private static int releasedSize(int queues) {
        return 298 + 11 * Math.min(500, queues + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 48, 100, 499, 600})
    void idleInstallationGainsOnlyTheCounts(int queues) {
        createQueues(queues);
        deployBeans(queues, 0);

        assertThat(samples("").size()).isEqualTo(releasedSize(queues) + NEW_COUNTS);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 1000",
        "24, 1000",
        "48, 1000",
        "60, 1000",
        "140, 2000",
        "400, 5000",
        "420, 5000",
        "499, 6000",
        "600, 6000"
    })
    void installationInTroubleStaysWithinItsSampleLimit(int queues, int sampleLimit) {
        createQueues(queues);
        broker.publish("all", 2);
        broker.run(1);
        deployBeans(queues, 1);

        assertThat(samples("").size())
                .isLessThanOrEqualTo(sampleLimit)
                .isLessThanOrEqualTo(Math.max(1_000, releasedSize(queues) + NEW_COUNTS + BUDGET));
        assertThat(samples("reprise_endpoint_messages")).hasSize(Math.min(500, queues + 1));
    }

    @Test
    void allVpnsShareOneBudget() {
        createQueues(100);
        broker.publish("all", 2);
        broker.owner().broker().createVpn(VpnName.of("second"), VpnSettings.DEFAULTS);
        Broker api = broker.owner().api();
        for (int number = 0; number < 100; number++) {
            api.administration("second").createEndpoint(QUEUE, "q" + number, TestVpn.queue(), TestVpn.filters("all"));
        }
        api.vpn("second")
                .commit(WorkUnit.publishing(TestVpn.message("all", "order")))
                .orThrow();
        broker.clock().advance(Duration.ofMinutes(1));

        assertThat(samples("reprise_endpoint_backlog_")).hasSize(BUDGET);
    }

    @Test
    void smallInstallationHasItsZerosButNoSeriesOfAReplay() {
        createQueues(8);
        deployBeans(5, 0);

        assertThat(samples("reprise_endpoint_expired_total")).hasSize(9);
        assertThat(samples("reprise_bean_duration_seconds")).hasSize(5 * 10);
        assertThat(samples("reprise_endpoint_replay_")).isEmpty();
    }

    @Test
    void threeDozenQueuesWithWaitingMessagesHaveAllTheirNumbers() {
        createQueues(36);
        broker.publish("all", 2);
        deployBeans(18, 1);

        assertThat(samples("reprise_endpoint_ready_messages")).hasSize(36);
        assertThat(samples("reprise_endpoint_backlog_age_seconds")).hasSize(36);
        assertThat(samples("reprise_bean_duration_seconds_count")).hasSize(18);
        assertThat(samples("reprise_details_omitted")).containsExactly("reprise_details_omitted{vpn=\"default\"} 0.0");
    }

    @Test
    void busiestBeansHaveHistogramsAndTheOthersAreCounted() {
        createQueues(100);
        deployBeans(40, 1);

        assertThat(samples("reprise_bean_duration_seconds_count"))
                .hasSize(15)
                .anyMatch(line -> line.contains("\"Bean39\""))
                .noneMatch(line -> line.contains("\"Bean24\""));
        assertThat(samples("reprise_details_omitted")).containsExactly("reprise_details_omitted{vpn=\"default\"} 25.0");
    }

    @Test
    void replayHasItsProgressAmongDeeperBacklogs() {
        createQueues(200);
        broker.createQueue("replayed", Map.of());
        ReplayLogs.enable(broker.owner().administration());
        broker.publish("replayed", 1);
        broker.publish("all", 5);
        broker.owner()
                .administration()
                .replays()
                .start(QUEUE, "replayed", ReplayRequest.from(new ReplayStart.Beginning()));
        broker.run(1);

        assertThat(samples("reprise_endpoint_replay_pending_messages"))
                .singleElement()
                .asString()
                .contains("\"replayed\"");
    }

    @Test
    void backlogsHaveTheirSeriesEvenWithoutRoom() {
        createQueues(62);
        broker.publish("all", 2);
        deployBeans(1, 1);
        broker.run(1);

        assertThat(samples("reprise_endpoint_backlog_messages")).hasSize(10);
        assertThat(samples("reprise_bean_")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 62, 499, 600})
    void upgradedInstallationInTroubleHasNoSampleMore(int queues) {
        broker.predateDetails();
        createQueues(queues);
        broker.publish("all", 2);
        broker.run(1);
        deployBeans(queues, 1);
        broker.presentCertificate(Duration.ofDays(1));

        assertThat(samples("")).hasSize(releasedSize(queues));
    }

    @Test
    void aJobThatAsksGetsEverything() {
        broker.predateDetails();
        broker.askFor(MetricDetails.ALL);
        createQueues(499);
        deployBeans(300, 1);

        assertThat(samples("").size()).isEqualTo(releasedSize(499) + NEW_COUNTS + 10 * 500 + 10 * 300);
    }

    private void createQueues(int count) {
        broker.createQueues(count, "all");
    }

    /** Each bean takes a millisecond longer than the one before. */
    private void deployBeans(int count, int messages) {
        Activations activations = broker.owner().broker().shared(Activations.class, Activations::new);
        for (int number = 0; number < count; number++) {
            FakeBean bean = FakeBean.idle("Bean" + number);
            for (int message = 0; message < messages; message++) {
                bean.messageTimes().record(number);
            }
            activations.register(bean.bean().className(), bean);
        }
    }

    private List<String> samples(String prefix) {
        return broker.scrape(broker.owner())
                .lines()
                .filter(line -> !line.startsWith("#") && line.startsWith(prefix))
                .toList();
    }
}
