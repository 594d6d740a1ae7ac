package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.KeyFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.state.StoredKeys;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large backlog is restored, and its keys are dropped, in slices between other commits [LOG.md L56]. */
class L56SlicedBacklogTest extends KeyFixture {
    private static final int MESSAGES = 13_000;

    @Test
    void commitsBetweenTheSlicesOfARestoredBacklogTakeEffectAndItDrainsInOrder() throws Exception {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, "key");
        broker.change("q", EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true);
        fill(i -> message("" + i).property("JMSXGroupID", "g" + i % 7).property("key", "k" + i));
        send(message("urgent").priority(9));
        ConsumerSession session = broker.consume("q");
        Delivery earlier = TestVpn.next(session);
        startReplay();
        ScriptedStore.Gate cancelling = broker.script.holdAppends();
        PendingOutcome cancelled = new ReplayDecider(broker.core()).cancel(broker.endpointId("q"));
        cancelling.awaitReached();
        PendingOutcome replaced = broker.vpn.submit(unit(message("newer").property("key", "k" + (MESSAGES - 1))));
        Future<CommitOutcome> prepared =
                broker.inBackground(() -> broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(earlier)));
        broker.awaitQueuedOperations(2);
        ScriptedStore.Gate next = broker.script.holdAppends();

        cancelling.open();
        next.awaitReached();
        Delivery whileLoading = receive(session, TestVpn.NOW);
        next.open();

        assertThat(whileLoading).isNull();
        List.of(cancelled.await(), replaced.await(), prepared.get()).forEach(CommitOutcome::orThrow);
        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        broker.core().awaitLoaded(broker.endpointId("q"));
        broker.clock.advance(HOUR);
        List<String> expected = new ArrayList<>(List.of("urgent"));
        IntStream.range(0, MESSAGES - 1).forEach(i -> expected.add("" + i));
        expected.add("newer");
        assertThat(broker.drain(session)).isEqualTo(expected);
    }

    @Test
    void delaysSurviveACancelledReplayAndAllFallDueTogether() {
        fill(this::scheduled);
        startReplay();

        cancelReplay();

        assertThat(dispatch().metrics().delayed()).isEqualTo(MESSAGES);
        broker.clock.advance(HOUR);
        assertThat(dispatch().metrics().delayed()).isZero();
        assertThat(messages("q").delete("")).isEqualTo(MESSAGES);
    }

    @Test
    void purgeAtTheEndOfAReplayTakesAllPostponedMessages() {
        send(message("first"), message("second"), message("third"));
        startReplay();
        fill(i -> message("" + i));

        ConsumerSession session = broker.consume("q");
        for (int copy = 0; copy < 2; copy++) {
            broker.clock.advance(Duration.ofSeconds(1));
            broker.acknowledge(TestVpn.next(session));
            broker.awaitIdle();
        }
        Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
            broker.clock.advance(Duration.ofSeconds(1));
            return !dispatch().storedSummary().replay().state().holdsBack();
        });
        broker.awaitCommitter();

        assertThat(messages("q").delete("")).isEqualTo(MESSAGES + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysOfADeletedQueueAndLogStopCountingAtOnceAndTheirRowsFollow(boolean crashes) {
        fill(i -> scheduled(i).property("JMSXGroupID", "g" + i % 7));
        int rows = keyRows().size();
        KeyDigest lastKey = Objects.requireNonNull(
                MessageKeys.of(scheduled(MESSAGES - 1).build(), name -> 0).schedule());
        assertThat(holdersOf(lastKey)).hasSize(2);

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);

        assertThat(keyRows()).as("left to later slices").hasSizeGreaterThan(rows / 2);
        if (crashes) {
            restart(false);
        }
        assertThat(holdersOf(lastKey)).isEmpty();
        broker.backgroundTasks.runAll();
        assertThat(keyRows()).isEmpty();
    }

    private List<Effect.Replaceable> holdersOf(KeyDigest key) {
        return broker.core().callOnCommitter(state -> state.keys().replaceable(key, StoredKeys.ANYWHERE));
    }

    private MessageBuilder scheduled(int number) {
        return ScalingBroker.toQueue("q", 1)
                .deliveryTimeMillis(broker.clock.millis() + HOUR.toMillis())
                .property(KeyProperties.SCHEDULE_KEY, "s" + number);
    }

    private void fill(IntFunction<MessageBuilder> messages) {
        for (int first = 0; first < MESSAGES; first += 200) {
            send(IntStream.range(first, first + 200).mapToObj(messages).toArray(MessageBuilder[]::new));
        }
    }

    /** At one message a second, it runs until the clock advances. */
    private void startReplay() {
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", new ReplayRequest(all.from(), all.to(), 1));
        broker.awaitIdle();
    }

    private EndpointDispatch dispatch() {
        return broker.core().dispatchOf(broker.core().endpoint(EndpointKind.QUEUE, "q"));
    }
}
