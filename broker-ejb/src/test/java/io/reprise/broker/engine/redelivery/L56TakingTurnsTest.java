package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work on one queue's large backlog lets a neighbour in. Progress is counted in commits, not in time [LOG.md L56]. */
class L56TakingTurnsTest {
    private static final String LARGE = "orders";
    private static final String DEAD = LARGE + SteadyState.DEAD_SUFFIX;

    private final TestVpn broker = TestVpn.start();
    private final SteadyState week = SteadyState.small(broker);

    @AfterEach
    void close() {
        week.close();
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_500, 25_000})
    void messageThatExpiresDuringALongSweepWaitsForAFewPages(int messages) {
        week.addLargeBacklog(LARGE, messages);
        broker.createQueue("quotes", TestVpn.queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "quote");
        broker.clock.advance(SteadyState.BACKLOG_TTL.plusSeconds(1));
        broker.publish(Message.to(TopicName.of("quote")).ttlMillis(1_000).build())
                .orThrow();
        long from = broker.lastCommitNo() + 1;
        broker.onCommit = () -> broker.clock.advanceWithoutTimers(Duration.ofSeconds(2));

        broker.backgroundTasks.runAll();
        broker.awaitIdle();

        assertThat(removedBeforeTheNeighbours(from)).isLessThanOrEqualTo(2_000);
        assertThat(broker.spooled(LARGE)).isZero();
        assertThat(broker.spooled(DEAD)).isEqualTo(messages);
    }

    @Test
    void queuesWithAnAgeLimitTakeTurns() {
        fillTwoQueues(EndpointAttributes.MAX_MSG_AGE, 60L);
        broker.clock.advance(Duration.ofHours(1));
        long from = broker.lastCommitNo() + 1;

        new AgeSweeper(broker.core()).runOnce();

        assertThat(removals(from).limit(2).map(Effect.Removed::endpointId)).doesNotHaveDuplicates();
        assertThat(broker.spooled(LARGE) + broker.spooled("invoices")).isZero();
    }

    @Test
    void overflowingQueuesTakeTurns() {
        fillTwoQueues(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD);
        broker.change(LARGE, EndpointAttributes.MAX_SPOOL_BYTES, 1_000L);
        broker.change("invoices", EndpointAttributes.MAX_SPOOL_BYTES, 1_000L);
        long from = broker.lastCommitNo() + 1;

        new OverflowEvictor(broker.core(), Runnable::run, "overflow").runOnce();

        assertThat(removals(from).limit(2).map(Effect.Removed::endpointId)).doesNotHaveDuplicates();
        assertThat(broker.spooled(LARGE) + broker.spooled("invoices")).isBetween(2L, 200L);
    }

    @Test
    void changeOfSettingsReleasesASliceOfTheHeldMessagesAndTheRestFollows() {
        week.addLargeBacklog(LARGE, 12_000);
        broker.change(DEAD, EndpointAttributes.MAX_SPOOL_BYTES, 1L);
        broker.clock.advance(SteadyState.BACKLOG_TTL.plusSeconds(1));
        new ExpirySweeper(broker.core(), broker.clock).runOnce();
        EndpointDispatch large = broker.core().dispatchOf(broker.core().endpoint(EndpointKind.QUEUE, LARGE));
        assertThat(large.held()).isEqualTo(10_800);

        broker.change(DEAD, EndpointAttributes.MAX_SPOOL_BYTES, 100_000_000L);

        assertThat(large.held()).isBetween(5_000, 10_000);
        broker.backgroundTasks.runAll();
        broker.awaitIdle();
        assertThat(broker.spooled(DEAD)).isEqualTo(12_000);
    }

    private <T> void fillTwoQueues(EndpointAttribute<T> attribute, T value) {
        for (String queue : List.of(LARGE, "invoices")) {
            week.addLargeBacklog(queue, 2_500);
            broker.change(queue, attribute, value);
        }
    }

    private long removedBeforeTheNeighbours(long fromCommitNo) {
        return removals(fromCommitNo)
                .takeWhile(removed -> removed.endpointId() == broker.endpointId(LARGE))
                .mapToLong(removed -> removed.msgIds().length)
                .sum();
    }

    private Stream<Effect.Removed> removals(long fromCommitNo) {
        return broker.entriesFrom(fromCommitNo).stream()
                .flatMap(head -> head.effects().stream())
                .filter(Effect.Removed.class::isInstance)
                .map(Effect.Removed.class::cast);
    }
}
