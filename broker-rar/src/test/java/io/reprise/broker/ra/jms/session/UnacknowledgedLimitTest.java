package io.reprise.broker.ra.jms.session;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnacknowledgedLimitTest {
    @Test
    void anAlarmNamesTheLimitUntilTheConsumerAcknowledges() {
        SettableClock clock = new SettableClock();
        try (InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);
                JMSContext context = new RepriseConnectionFactory(
                                broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool())
                        .createContext(JMSContext.SESSION_TRANSACTED)) {
            broker.administration()
                    .createEndpoint(
                            EndpointKind.QUEUE,
                            "orders",
                            EndpointSettings.standard(EndpointKind.QUEUE)
                                    .with(Map.of("maxDeliveredUnackedMsgsPerFlow", 1000)),
                            List.of());
            IntStream.range(0, 1010).forEach(i -> context.createProducer().send(context.createQueue("orders"), "m"));
            context.commit();
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            IntStream.range(0, 1000).forEach(i -> consumer.receive());

            soon().untilAsserted(() -> {
                clock.advance(Duration.ofSeconds(1));
                assertThat(broker.ownerAlarms().list())
                        .anyMatch(alarm -> alarm.detail().contains("maxDeliveredUnackedMsgsPerFlow is 1000"));
            });
            context.commit();

            soon().until(() -> broker.ownerAlarms().activeCount(AlarmCode.CONSUMER_AT_LIMIT, "default") == 0);
        }
    }
}
