package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message's text begins with the name of its queue. */
class RedoBatchTest extends RecoveryFixture {

    private static final BranchId XID = new BranchId(1, new byte[] {1}, new byte[] {1});
    private static final RecoveryOptions BATCHES = RecoveryOptions.DROP_SENDS.inBatchesOf(3);

    private List<ConsumerFlow> beans = List.of();
    private List<ConsumerSession> sessions = List.of();
    private BiConsumer<String, WorkUnit> onMessage = (text, unit) -> {};

    @ParameterizedTest
    @ValueSource(strings = {"one phase", "XA", "shared"})
    void consecutiveTransactionsOfBothQueuesShareACommitAndCanBeRecoveredAgain(String protocol) {
        onMessage = (text, unit) -> unit.publish(output(text));
        original("q1", "r2", "q3", "r4", "r5");
        long id = recoverInBatches();

        for (String expected : List.of("q1 r2 q3", "r4 r5")) {
            WorkUnit unit = batch(expected);
            assertThat(take("q", "r")).isEmpty();
            switch (protocol) {
                case "XA" -> {
                    broker.vpn().prepare(XID, unit).orThrow();
                    broker.vpn().commitPrepared(XID).orThrow();
                    assertThat(take("q", "r")).as("while the database commits").isEmpty();
                }
                case "shared" ->
                    broker.broker().vpn(VPN).completeSlot(commitSlot(unit).id(), false);
                default -> broker.vpn().commit(unit).orThrow();
            }
        }
        sessions.forEach(ConsumerSession::close);

        await(id, RecoveryState.COMPLETE);
        assertThat(backlog("dead")).hasSize(5);
        long again = recover(RecoveryOptions.DROP_SENDS);
        bindBeans();
        commit("q1", "r2", "q3", "r4", "r5");
        await(again, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedBatchIsRedoneSinglyWithoutCountingAnAttempt(boolean prepared) {
        original("q1", "r2", "q3", "r4", "q5");
        long id = recoverInBatches();
        WorkUnit failed = batch("q1 r2 q3");

        if (prepared) {
            broker.vpn().prepare(XID, failed).orThrow();
            broker.vpn().rollbackPrepared(XID).orThrow();
        } else {
            failed.acknowledgements().forEach(broker.broker().vpn(VPN)::fail);
        }

        onMessage = (text, unit) -> assertThat(unit.acknowledgements()).allMatch(each -> each.deliveryCount() == 1);
        commit("q1", "r2", "q3", "r4 q5");
        await(id, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextOwnerWaitsForAPreparedBatch(boolean commits) {
        original("q1", "r2", "q3", "r4");
        long id = recoverInBatches();
        broker.vpn().prepare(XID, batch("q1 r2 q3")).orThrow();

        broker.reopen(VPN);
        bindBeans();
        assertThat(take("q", "r")).isEmpty();
        if (commits) {
            broker.vpn().commitPrepared(XID).orThrow();
        } else {
            broker.vpn().rollbackPrepared(XID).orThrow();
            commit("q1", "r2", "q3");
        }
        commit("r4");

        assertThat(await(id, RecoveryState.COMPLETE).request().options()).isEqualTo(BATCHES);
    }

    @Test
    void theNextOwnerRedoesSinglyOnlyWhatWasAlreadyOnTheQueue() {
        int firstCopies = 1_000;
        original(
                IntStream.rangeClosed(1, firstCopies + 3).mapToObj(n -> "q" + n).toArray(String[]::new));
        long id = recoverInBatches();
        commit("q1 q2 q3");

        broker.reopen(VPN);
        bindBeans();

        IntStream.rangeClosed(4, firstCopies).forEach(n -> commit("q" + n));
        commit("q1001 q1002 q1003");
        await(id, RecoveryState.COMPLETE);
    }

    /** Each digit is a message that the first, second or third transaction sends. */
    @ParameterizedTest
    @CsvSource({"1/3/2,2,1", "1/2/,1,2", "1/24/3,1,1", "//123,0,0", "/1/23,0,0", "//124,1,0"})
    void theSendsOfEachTransactionAreComparedUnlessTheyComeLate(String sends, long differing, int first) {
        onMessage = (text, unit) -> unit.publish(output(text.substring(1)));
        original("q1", "r2", "q3");
        long id = recoverInBatches();

        onMessage = (text, unit) -> sends.split("/", -1)[unit.acknowledgements().size() - 1]
                .chars()
                .forEach(key -> unit.publish(output(Character.toString(key))));
        WorkUnit unit = batch("q1 r2 q3");
        broker.vpn().commit(unit).orThrow();

        assertThat(await(id, differing == 0 ? RecoveryState.COMPLETE : RecoveryState.INCOMPLETE))
                .returns(differing, RecoveryStatus::differingTransactions)
                .returns(
                        differing == 0 ? 0 : unit.acknowledgements().get(first).msgId(),
                        RecoveryStatus::firstDifferingMsgId);
    }

    @Test
    void aBeanCanStillReceiveTheOtherMessageOfItsOriginalTransaction() {
        publish("r", "r0");
        onMessage = (text, unit) -> (text.equals("q2") ? take("r", 1) : List.<Delivery>of()).forEach(unit::acknowledge);
        original("q1", "q2", "q3");
        long id = recoverInBatches();

        commit("q1 q2 r0", "q3");

        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void onlyTheTransactionThatAlsoReceivesANewMessageKeepsItsSends() {
        broker.administration().createEndpoint(EndpointKind.QUEUE, "s", TestVpn.queue(), TestVpn.filters("s"));
        original("q1", "q2", "q3");
        publish("s", "s0");
        recoverInBatches();

        onMessage = (text, unit) -> {
            unit.publish(output(text));
            if (text.equals("q2")) {
                take("s", 1).forEach(unit::acknowledge);
            }
        };
        commit("q1 q2 s0 q3");

        assertThat(backlog("dead")).containsExactly("q2:0");
    }

    @Test
    void thePlanEstimatesOnlyWhatTheOwnerHasTimed() {
        original("q1", "q2", "r3");
        RecoveryRequest slow = new RecoveryRequest("p", BOTH, new RecoveryOptions(false, false, false, 1));

        assertThat(recoveries().preview(slow).estimatedTime().orElseThrow())
                .isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        broker.reopen(VPN);
        assertThat(recoveries().preview(slow).estimatedTime()).isEmpty();
    }

    @Test
    void theStatusHasTheRemainingTime() {
        original("q1", "q2", "q3", "q4");
        long id = recoverInBatches();
        assertThat(recoveries().get(id).remainingTime()).isEmpty();

        commit("q1 q2 q3");

        assertThat(recoveries().get(id).remainingTime()).isPresent();
    }

    private static Message output(String text) {
        return TestVpn.message("#P2P/QUE/dead", text);
    }

    private void original(String... texts) {
        for (String text : texts) {
            publish(text.substring(0, 1), text);
            WorkUnit unit = WorkUnit.acknowledging(take(text.substring(0, 1), 1).get(0));
            onMessage.accept(text, unit);
            broker.vpn().commit(unit).orThrow();
            flows.forEach(ConsumerFlow::close);
        }
    }

    private long recoverInBatches() {
        long id = recover(BATCHES);
        bindBeans();
        return id;
    }

    private void bindBeans() {
        beans.forEach(ConsumerFlow::close);
        beans = BOTH.queues().stream()
                .map(queue -> broker.broker()
                        .redelivery()
                        .bindFlow(Caller.management(VPN), new BindRequest(EndpointKind.QUEUE, queue, "bean")))
                .toList();
        sessions = beans.stream().map(ConsumerFlow::openSession).toList();
        sessions.forEach(ConsumerSession::requestReadAhead);
    }

    /** Returns what further consumers get. */
    private List<Delivery> take(String... queues) {
        return Stream.of(queues)
                .flatMap(queue -> Stream.ofNullable(receive(session(queue), Duration.ZERO)))
                .toList();
    }

    private void commit(String... batches) {
        Stream.of(batches)
                .forEach(expected -> broker.vpn().commit(batch(expected)).orThrow());
    }

    /** Works as the adapter does, but waits for the feeders until the batch has the expected size. */
    private WorkUnit batch(String expected) {
        Delivery first = await(() -> sessions.stream().map(session -> session.take(Duration.ZERO)));
        ConsumerSession session = sessions.get(expected.startsWith("q") ? 0 : 1);
        RedoBatch batch = ((RedoBatch.Source) session).redoBatch(first);
        assertThat(session.beginBatch(first)).isTrue();
        WorkUnit unit = WorkUnit.acknowledging(first);
        onMessage.accept(TestVpn.text(first), unit);
        Supplier<Stream<Delivery>> extend = () -> beans.stream()
                .map(bean -> batch == null
                        ? null
                        : batch.extend(bean, unit.publishes().size()));
        while (unit.acknowledgements().size() < expected.split(" ", -1).length) {
            Delivery next = await(extend);
            onMessage.accept(TestVpn.text(next), unit.acknowledge(next));
        }
        assertThat(extend.get()).containsOnlyNulls();
        assertThat(unit.acknowledgements()).map(TestVpn::text).containsExactly(expected.split(" ", -1));
        return unit;
    }

    private Delivery await(Supplier<Stream<Delivery>> attempts) {
        return soon().until(() -> attempts.get().filter(Objects::nonNull).findFirst(), Optional::isPresent)
                .orElseThrow();
    }
}
