package io.reprise.broker.ra.inbound;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bean takes as many milliseconds on the adapter's clock as its message says. */
class BeanTimeMetricTest {
    private static final String METRIC = "reprise_bean_duration_seconds_";

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker engine = InMemoryBroker.start();
    private final ThreadedAdapter adapter = new ThreadedAdapter(engine.broker(), 10, clock);

    @AfterEach
    void close() {
        adapter.close();
        engine.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "10"})
    void eachMessageCountsWithItsOwnTime(String messagesPerTransaction) throws Exception {
        fill("q", 5, 40, 700_000);

        deploy("q", messagesPerTransaction);

        soon().untilAsserted(() -> assertThat(series())
                .allMatch(line -> line.contains("endpoint=\"q\",kind=\"queue\",vpn=\"default\""))
                .map(line -> line.replaceAll("\\{bean=.*vpn=\"default\",?|[}\"]", " ")
                        .replaceAll(" +", " "))
                .contains(
                        METRIC + "bucket le= 0.005 1",
                        METRIC + "bucket le= 0.025 1",
                        METRIC + "bucket le= 0.1 2",
                        METRIC + "bucket le= 60.0 2",
                        METRIC + "bucket le= +Inf 3",
                        METRIC + "sum 700.045"));
    }

    @Test
    void twoDeploymentsOfABeanShareTheirSeriesUntilBothAreGone() throws Exception {
        fill("q", 1, 1, 1, 1);

        deploy("q", "1");
        deploy("q", "1");

        soon().untilAsserted(() -> assertThat(series())
                .filteredOn(line -> line.startsWith(METRIC + "count"))
                .singleElement()
                .asString()
                .endsWith(" 4"));
        adapter.undeployAll();
        assertThat(series()).isEmpty();
    }

    private void deploy(String queue, String messagesPerTransaction) throws Exception {
        adapter.deploy(
                true,
                Map.of(
                        "destinationLookup", queue,
                        "maxSession", "1",
                        "maxMessagesPerTransaction", messagesPerTransaction),
                message -> clock.advance(Duration.ofMillis(Long.parseLong(message.getBody(String.class)))));
    }

    private void fill(String queue, int... millis) {
        engine.administration().createEndpoint(EndpointKind.QUEUE, queue, ScriptedBean.queue("plain"), List.of());
        WorkUnit unit = new WorkUnit();
        for (int time : millis) {
            unit.publish(Message.to(TopicName.queueTopic(queue))
                    .text(String.valueOf(time))
                    .build());
        }
        engine.vpn().commit(unit).orThrow();
    }

    private List<String> series() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        engine.broker().writeMetrics(out);
        return out.toString(UTF_8)
                .lines()
                .filter(line -> line.startsWith(METRIC))
                .toList();
    }
}
