package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.ReceiverFixture;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReceiverTest extends ReceiverFixture {
    private final RecordingHandler handler = new RecordingHandler();

    private CreditReceiver open(RecordingHandler to, int credit) {
        CreditReceiver receiver = Consumers.openReceiver(broker.vpn(), bind("q"), tasks, to);
        receiver.addCredit(credit);
        run();
        return receiver;
    }

    @Test
    void deliversOneMessagePerCredit() {
        CreditReceiver receiver = open(handler, 2);
        publish("q", "a", "b", "c");
        run();
        assertThat(handler.received()).containsExactly("a:1", "b:1");

        receiver.addCredit(5);
        receiver.drain(handler.drains::add);
        run();

        assertThat(handler.received()).containsExactly("a:1", "b:1", "c:1");
        assertThat(handler.drains).containsExactly(4);
        assertThat(receiver.credit()).isZero();
    }

    @Test
    void settlesByToken() {
        publish("q", "accept", "release", "fail", "reject", "unseen");
        CreditReceiver receiver = open(handler, 5);

        for (Outcome outcome : Outcome.values()) {
            long token = handler.token(outcome.ordinal());
            assertThat(receiver.present(token)).isTrue();
            receiver.settle(token, outcome).await().orThrow();
        }
        receiver.settle(handler.token(4), Outcome.REJECT);

        assertThat(backlog("q")).containsExactly("release:0", "fail:1", "unseen:0");
        assertThat(backlog("dead")).containsExactly("reject:rejected");
    }

    @Test
    void ignoresTheTokenOfAnotherReceiver() {
        publish("q", "a");
        open(handler, 1);

        open(new RecordingHandler(), 0).settle(handler.token(0), Outcome.ACCEPT);

        assertThat(backlog("q")).containsExactly("a:0");
    }

    @Test
    void passesItsWakeUpOnWhenItsCreditWasRevoked() {
        CreditReceiver first = open(new RecordingHandler(), 1);
        open(handler, 1);
        assertThat(first.revokeCredit()).isOne();

        publish("q", "a");
        run();

        assertThat(handler.received()).containsExactly("a:1");
    }

    @Test
    void reportsTheEndOnceEvenWithoutCredit() {
        CreditReceiver receiver = open(handler, 0);

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "q");
        run();
        assertThat(handler.ends).extracting(FlowEnd::code).containsExactly(ErrorCode.ENDPOINT_DELETED);

        receiver.addCredit(1);
        run();
        assertThat(handler.ends).hasSize(1);
    }

    @Test
    void publisherKeepsOrderAndSignalsWhenItHasCapacityAgain() {
        Publisher publisher = new QueuedPublisher(broker.vpn(), tasks);
        AtomicInteger signals = new AtomicInteger();
        PendingOutcome large = publisher.submit(WorkUnit.publishing(TestVpn.message("q", "x".repeat(300_000))));
        PendingOutcome small = publisher.submit(WorkUnit.publishing(TestVpn.message("q", "y")));
        publisher.whenRoom(signals::incrementAndGet);
        assertThat(publisher.hasRoom()).isFalse();
        assertThat(signals).hasValue(0);

        run();

        assertThat(signals).hasValue(1);
        assertThat(small.await().orThrow().firstMsgId())
                .isEqualTo(large.await().orThrow().firstMsgId() + 1);
    }

    @Test
    void aPublisherRejectsWorkWhenItsExecutorHasStopped() {
        Publisher publisher = new QueuedPublisher(broker.vpn(), task -> {
            throw new RejectedExecutionException();
        });

        assertThat(publisher
                        .submit(WorkUnit.publishing(TestVpn.message("q", "a")))
                        .await())
                .isInstanceOf(CommitOutcome.Rejected.class);
        assertThat(backlog("q")).isEmpty();
    }

    @Test
    void aRemoteConsumerKeepsItsTurnThroughAnEmptyDrain() {
        RecordingHandler other = new RecordingHandler();
        CreditReceiver first = broker.vpn().openRemoteConnection(tasks).attach(bind("q"), handler);
        CreditReceiver second = broker.vpn().openRemoteConnection(tasks).attach(bind("q"), other);
        for (CreditReceiver receiver : List.of(first, second)) {
            receiver.addCredit(10);
            run();
        }
        publish("q", "a");
        run();
        first.settle(handler.token(0), Outcome.ACCEPT).await().orThrow();

        second.drain(unused -> {});
        run();
        second.addCredit(10);
        run();
        publish("q", "b");
        run();

        assertThat(other.received()).containsExactly("b:1");
    }
}
