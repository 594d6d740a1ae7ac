package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static io.reprise.broker.engine.vpn.TestVpn.topicEndpoint;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests prefetching. A prefetched message is not counted as an attempt, and other sessions can still take it. */
class PrefetchTest {
    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private void createQueue(Prefetch prefetch) {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.PREFETCH, prefetch), "q");
    }

    private static EndpointSettings nonExclusive() {
        return queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
    }

    private void publish(int count) {
        for (int i = 1; i <= count; i++) {
            broker.publish("q", "m" + i);
        }
    }

    private ConsumerFlow bind(Prefetch prefetch) {
        return broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "test", "", prefetch, RedeliveryOverride.NONE));
    }

    private long buffered() {
        return broker.queueStatistics("q").bufferedMsgCount();
    }

    // ---- prefetch size ----

    @Test
    void defaultPrefetchIsFiveForQueuesAnd64ForTopicEndpoints() {
        createQueue(Prefetch.INHERIT);
        broker.createTopicEndpoint("t", topicEndpoint(), "q");
        publish(100);

        next(broker.consume("q"));
        next(broker.bind(new BindRequest(EndpointKind.TOPIC_ENDPOINT, "t", "test"))
                .openSession());

        assertThat(buffered()).as("besides the one that was presented").isEqualTo(4);
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isEqualTo(1);
        assertThat(broker.administration
                        .endpointStatistics(EndpointKind.TOPIC_ENDPOINT, "t")
                        .bufferedMsgCount())
                .isEqualTo(63);
    }

    @Test
    void consumerPrefetchOverridesTheEndpointSetting() {
        createQueue(new Prefetch(20));
        publish(100);

        next(bind(new Prefetch(3)).openSession());

        assertThat(buffered()).isEqualTo(2);
    }

    @Test
    void eachSessionHasItsOwnPrefetchBuffer() {
        createQueue(new Prefetch(10));
        publish(100);
        ConsumerFlow flow = broker.bind("q");

        next(flow.openSession());
        next(flow.openSession());

        assertThat(buffered()).isEqualTo(18);
    }

    @Test
    void prefetchNoneBuffersNothing() {
        createQueue(Prefetch.NONE);
        publish(10);
        ConsumerSession session = broker.consume("q");

        next(session);
        next(session);

        assertThat(buffered()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1, 5})
    void timedOutReceiveReservesNoLaterMessages(int prefetch) {
        createQueue(new Prefetch(prefetch));
        ConsumerSession tooEarly = broker.consume("q");
        assertThat(receive(tooEarly, Duration.ofMillis(1))).isNull();

        publish(3);

        assertThat(buffered()).isZero();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("m1", "m2", "m3");
    }

    @Test
    void prefetchedMessagesDoNotCountTowardsTheUnacknowledgedLimit() {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 2L), "q");
        publish(10);
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession firstSession = flow.openSession();
        ConsumerSession secondSession = flow.openSession();

        next(firstSession);
        Delivery last = next(secondSession);

        assertThat(buffered()).isEqualTo(8);
        assertThat(nextText(firstSession)).isNull();
        broker.acknowledge(last);
        assertThat(nextText(firstSession)).isEqualTo("m2");
    }

    // ---- prefetched messages return uncounted ----

    /** In the same scenario, TIBCO documents that EMS moves all five messages to the undelivered queue. */
    @Test
    void closingWithoutSettlingCountsOnlyTheMessageThatTheApplicationReceived() {
        createQueue(new Prefetch(5));
        publish(5);
        for (int attempt = 1; attempt <= 4; attempt++) {
            ConsumerFlow flow = broker.bind("q");
            ConsumerSession session = flow.openSession();
            Delivery seen = next(session);
            assertThat(text(seen)).isEqualTo("m1");
            assertThat(seen.deliveryCount()).isEqualTo(attempt);
            session.close();
            flow.close();
            broker.awaitCommitter();
        }

        ConsumerSession after = broker.consume("q");

        assertThat(next(after).deliveryCount()).isEqualTo(5);
        for (int i = 2; i <= 5; i++) {
            Delivery untouched = next(after);
            assertThat(text(untouched)).isEqualTo("m" + i);
            assertThat(untouched.deliveryCount()).isEqualTo(1);
            assertThat(untouched.redelivered()).isFalse();
        }
    }

    @Test
    void closingASessionReturnsItsPrefetchedMessages() {
        createQueue(new Prefetch(5));
        publish(5);
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession session = flow.openSession();
        broker.acknowledge(next(session));

        session.close();

        assertThat(buffered()).isZero();
        assertThat(broker.drain(flow.openSession())).containsExactly("m2", "m3", "m4", "m5");
    }

    @Test
    void closingAFlowReturnsPrefetchedMessagesButAllowsSettlement() {
        createQueue(new Prefetch(5));
        publish(5);
        ConsumerFlow flow = broker.bind("q");
        Delivery presented = next(flow.openSession());

        flow.close();

        assertThat(buffered()).isZero();
        broker.acknowledge(presented);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("m2", "m3", "m4", "m5");
    }

    @Test
    void anExclusiveQueuesStandbyTakesOverInOrder() {
        broker.createQueue("q", queue().with(EndpointAttributes.PREFETCH, new Prefetch(5)), "q");
        ConsumerFlow active = broker.bind("q");
        ConsumerSession standby = broker.consume("q");
        publish(8);
        ConsumerSession session = active.openSession();
        broker.acknowledge(next(session));
        next(session);
        assertThat(nextText(standby)).as("what a standby takes").isNull();

        session.close();
        active.close();
        broker.awaitCommitter();

        Delivery failed = next(standby);
        assertThat(text(failed)).isEqualTo("m2");
        assertThat(failed.deliveryCount()).isEqualTo(2);
        Delivery prefetched = next(standby);
        assertThat(text(prefetched)).isEqualTo("m3");
        assertThat(prefetched.deliveryCount()).isEqualTo(1);
        assertThat(broker.drain(standby)).containsExactly("m4", "m5", "m6", "m7", "m8");
    }

    @Test
    void failedMessageIsRedeliveredBeforePrefetchedOnes() {
        createQueue(new Prefetch(5));
        publish(7);
        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));
        Delivery failing = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        session.apply(failing, DeliveryAction.FAIL);
        gate.awaitReached();

        assertThat(receiveNow(session)).isNull();
        gate.open();
        assertThat(text(next(session))).isEqualTo("m2");
        assertThat(broker.drain(session)).containsExactly("m3", "m4", "m5", "m6", "m7");
    }

    @Test
    void returnedMessageIsRedeliveredBeforePrefetchedOnes() {
        createQueue(new Prefetch(3));
        publish(6);
        ConsumerSession session = broker.consume("q");

        session.apply(next(session), DeliveryAction.RELEASE);

        assertThat(broker.drain(session)).containsExactly("m1", "m2", "m3", "m4", "m5", "m6");
    }

    @Test
    void higherPriorityOvertakesPrefetchedMessages() {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true), "q");
        publish(4);
        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));

        broker.publish(Message.to(TopicName.of("q")).priority(9).text("urgent").build());

        assertThat(broker.drain(session)).containsExactly("urgent", "m2", "m3", "m4");
    }

    // ---- other sessions take prefetched messages ----

    @Test
    void idleSessionTakesMessagesPrefetchedForASlowOne() {
        createQueue(new Prefetch(5));
        publish(5);
        ConsumerSession slow = broker.consume("q");
        Delivery inFlight = next(slow);

        List<String> taken = broker.drain(broker.consume("q"));

        assertThat(taken).containsExactly("m2", "m3", "m4", "m5");
        broker.acknowledge(inFlight);
        assertThat(receive(slow, NOW)).isNull();
        assertThat(broker.queueStatistics("q").redeliveredMsgs()).isZero();
    }

    @Test
    void waitingSessionGetsAMessagePrefetchedForABusyOne() throws Exception {
        createQueue(new Prefetch(5));
        ConsumerSession idle = broker.consume("q");
        ConsumerSession busy = broker.consume("q");
        Future<Delivery> waiting = broker.inBackground(() -> receive(idle, TOO_LATE));
        publish(1);
        Delivery first = waiting.get(SOON_SECONDS, TimeUnit.SECONDS);
        assertThat(text(first)).isEqualTo("m1");
        broker.publish("q", "m2");
        broker.publish("q", "m3");
        next(busy);
        assertThat(buffered()).isEqualTo(1);

        Future<Delivery> again = broker.inBackground(() -> receive(idle, TOO_LATE));

        assertThat(text(again.get(SOON_SECONDS, TimeUnit.SECONDS))).isEqualTo("m3");
    }

    @Test
    void disablingEgressReturnsPrefetchedMessages() {
        createQueue(new Prefetch(5));
        publish(5);
        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));

        broker.change("q", EndpointAttributes.EGRESS_ENABLED, false);

        assertThat(buffered()).isZero();
        assertThat(receive(session, NOW)).isNull();
        broker.change("q", EndpointAttributes.EGRESS_ENABLED, true);
        assertThat(broker.drain(session)).containsExactly("m2", "m3", "m4", "m5");
    }

    @Test
    void loweredPrefetchAppliesToExistingSessions() {
        createQueue(new Prefetch(50));
        publish(100);
        ConsumerSession session = broker.consume("q");
        next(session);

        broker.change("q", EndpointAttributes.PREFETCH, new Prefetch(2));
        next(session);

        assertThat(buffered()).isEqualTo(1);
    }

    @Test
    void selectorFindsMessagesPrefetchedForAnotherSession() {
        createQueue(new Prefetch(5));
        for (int i = 1; i <= 5; i++) {
            broker.publish(
                    Message.to(TopicName.of("q")).property("n", i).text("m" + i).build());
        }
        ConsumerSession slow = broker.consume("q");
        broker.acknowledge(next(slow));

        ConsumerSession selective = broker.bind(new BindRequest(
                        EndpointKind.QUEUE, "q", "test", "n > 3", Prefetch.INHERIT, RedeliveryOverride.NONE))
                .openSession();

        assertThat(broker.drain(selective)).containsExactly("m4", "m5");
        next(slow);
        assertThat(buffered()).as("sent ahead where a selector looks").isZero();
        assertThat(broker.drain(slow)).containsExactly("m3");
    }

    // ---- removal of prefetched messages ----

    @Test
    void purgeRemovesPrefetchedMessages() {
        createQueue(new Prefetch(5));
        publish(9);
        ConsumerSession session = broker.consume("q");
        Delivery presented = next(session);

        assertThat(broker.administration.purge(EndpointKind.QUEUE, "q")).isEqualTo(8);

        assertThat(receive(session, NOW)).isNull();
        broker.acknowledge(presented);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void expirySweepRemovesPrefetchedMessages() {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "q");
        for (int i = 1; i <= 4; i++) {
            broker.publish(Message.to(TopicName.of("q"))
                    .ttlMillis(i == 3 ? 0 : 1_000)
                    .text("m" + i)
                    .build());
        }
        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));

        broker.clock.advance(Duration.ofSeconds(2));
        broker.backgroundTasks.runAll();

        assertThat(broker.queueStatistics("q").expiredMsgs()).isEqualTo(2);
        assertThat(buffered()).isEqualTo(1);
        assertThat(broker.drain(session)).containsExactly("m3");
    }

    @Test
    void lastValueQueueWithPrefetchDeliversOnlyTheNewestValue() {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "q");
        ConsumerSession session = broker.consume("q");
        broker.publish("q", "v1");
        broker.acknowledge(next(session));
        broker.publish("q", "v2");
        broker.publish("q", "v3");

        assertThat(broker.drain(session)).containsExactly("v3");
    }

    @Test
    void aLastValueThatWasReplacedWhileInDoubtDoesNotReturn() {
        broker.createQueue("q", nonExclusive().with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "q");
        ConsumerSession session = broker.consume("q");
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn
                .prepare(branch, WorkUnit.acknowledging(broker.publishAndReceive(session, "q", "v1")))
                .orThrow();
        broker.publish("q", "v2");
        broker.publish("q", "v3");
        broker.vpn.rollbackPrepared(branch).orThrow();

        assertThat(broker.spooled("q")).isEqualTo(1);
        assertThat(broker.drain(session)).containsExactly("v3");
        assertThat(broker.queueStatistics("q").spooledMsgCount()).isZero();
    }
}
