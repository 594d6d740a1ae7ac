package io.reprise.broker.engine.metrics;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.management.Activations;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prometheus drops a whole scrape that exceeds its job's {@code sample_limit}, so users rely on the sizes in docs/monitoring.md. */
class ScrapeSizeTest {
    private static final int MAX_SAMPLES_OF_SERVER = 350;
    private static final int SAMPLES_PER_ENDPOINT = 21;
    private static final int SAMPLES_PER_BEAN = 10;

    private final MonitoredCluster broker = new MonitoredCluster(new Recording(), 1, FormatLevel.LATEST);

    @AfterEach
    void close() {
        broker.close();
    }

    /** The VPN adds its dead message queue. */
    @ParameterizedTest
    @CsvSource({"0, 0, 1", "62, 40, 63", "499, 300, 500", "600, 0, 500"})
    void aScrapeGrowsWithItsBeansAndAtMost500Endpoints(int queues, int beans, int endpoints) {
        createQueues(queues);
        broker.publish("all", 2);
        broker.run(1);
        deployBeans(beans);

        assertThat(samples("reprise_endpoint_")).hasSize(SAMPLES_PER_ENDPOINT * endpoints);
        assertThat(samples("reprise_bean_")).hasSize(SAMPLES_PER_BEAN * beans);
        assertThat(samples("").size() - SAMPLES_PER_ENDPOINT * endpoints - SAMPLES_PER_BEAN * beans)
                .isLessThanOrEqualTo(MAX_SAMPLES_OF_SERVER);
    }

    @Test
    void aReplayAddsThreeSeriesToItsEndpoint() {
        createQueues(1);
        ReplayLogs.enable(broker.owner().administration());
        broker.publish("all", 1);
        List<String> before = samples("reprise_endpoint_");

        broker.owner().replay().start(MANAGEMENT, QUEUE, "q0", ReplayRequest.from(new ReplayStart.Beginning()));
        broker.run(1);

        assertThat(samples("reprise_endpoint_")).hasSize(before.size() + 3);
        assertThat(samples("reprise_endpoint_replay_pending_messages"))
                .singleElement()
                .asString()
                .contains("\"q0\"");
    }

    private void createQueues(int count) {
        broker.createQueues(count, "all");
    }

    private void deployBeans(int count) {
        Activations activations = broker.owner().broker().shared(Activations.class, Activations::new);
        for (int number = 0; number < count; number++) {
            FakeBean bean = FakeBean.idle("Bean" + number);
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
