package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The four uses of a replay, beside the live sender of a {@link SteadyState}. Each must complete, with every message once and in order. */
record ReplayUseCases(TestClient client, AdministrationSpi administration, SteadyState week) {
    private static final String QUEUE = "application";
    private static final int BATCH_SIZE = 100;

    /** The application has restored a backup, whose last row names the message that wrote it. */
    void repairCorruption() {
        create(SteadyState.ALL_TOPICS);
        week.send(50);
        List<LoggedMessage> oldest = administration.replayLog().after(0, 200);
        long lastSaved = week.oldest() + oldest.size() - 1;

        assertThat(replay(
                        new ReplayStart.AfterMessage(
                                oldest.get(oldest.size() - 1).id()),
                        1))
                .isEqualTo(lastSaved + 1);
    }

    void correctSubscription() {
        create("sale/3");
        week.send(50);
        administration.addSubscription(EndpointKind.QUEUE, QUEUE, TopicFilter.of("sales/3"));
        Instant trimmedTime =
                Instant.ofEpochMilli(administration.replayLog().status().createdMillis());

        assertThat(replayFromOldest(new ReplayStart.FromTime(trimmedTime, true), SteadyState.TOPICS)
                        % SteadyState.TOPICS)
                .isEqualTo(3);
    }

    void joinLate() {
        create(SteadyState.ALL_TOPICS);

        replayFromOldest(new ReplayStart.Beginning(), 1);
    }

    /** The model starts again while its first attempt is still running. */
    void rebuildModel() {
        create(SteadyState.ALL_TOPICS);
        client.replay().start(MANAGEMENT, EndpointKind.QUEUE, QUEUE, ReplayRequest.from(new ReplayStart.Beginning()));

        replayFromOldest(new ReplayStart.Beginning(), 1);
    }

    private void create(String filter) {
        administration.createEndpoint(EndpointKind.QUEUE, QUEUE, TestVpn.queue(), TestVpn.filters(filter));
    }

    private long replayFromOldest(ReplayStart start, int step) {
        long oldest = week.oldest();
        long first = replay(start, step);
        assertThat(first).isBetween(oldest, oldest + BATCH_SIZE + step);
        return first;
    }

    /** Expects every {@code step}-th message up to the last live one, and returns the first. */
    private long replay(ReplayStart start, int step) {
        long newest = week.awaitSent();
        week.sendLive(BATCH_SIZE);
        client.replay().start(MANAGEMENT, EndpointKind.QUEUE, QUEUE, ReplayRequest.from(start));
        long first;
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, QUEUE, "test"))) {
            ConsumerSession session = flow.openSession();
            Delivery delivery = TestVpn.next(session);
            first = SteadyState.numberOf(delivery.message());
            WorkUnit acks = WorkUnit.acknowledging(delivery);
            for (long next = first + step; next <= newest || next <= week.awaitSent(); next += step) {
                if ((next - first) / step % BATCH_SIZE == 0) {
                    client.vpn().commit(acks).orThrow();
                    acks = new WorkUnit();
                    week.sendLive(BATCH_SIZE / 5);
                }
                delivery = TestVpn.next(session);
                assertThat(SteadyState.numberOf(delivery.message())).isEqualTo(next);
                acks.acknowledge(delivery);
            }
            client.vpn().commit(acks).orThrow();
            InMemoryCluster.soon().until(() -> !status().state().isRunning());
            assertThat(status().state()).as("%s", status()).isEqualTo(ReplayState.COMPLETE);
            assertThat(receive(session, Duration.ZERO)).isNull();
        }
        administration.deleteEndpoint(EndpointKind.QUEUE, QUEUE);
        return first;
    }

    private ReplayStatus status() {
        return client.replay().status(MANAGEMENT, EndpointKind.QUEUE, QUEUE);
    }
}
