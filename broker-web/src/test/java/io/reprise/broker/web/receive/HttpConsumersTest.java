package io.reprise.broker.web.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestQueue;
import io.reprise.broker.web.settings.AllowedTargets;
import io.reprise.broker.web.settings.WebSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests consumers under faults: no request waits forever, and one consumer's failure does not affect the others. */
class HttpConsumersTest {
    private static final ConsumerOptions OPTIONS =
            new ConsumerOptions("", "", Prefetch.INHERIT, RedeliveryOverride.NONE, Duration.ofSeconds(1));

    @AutoClose
    private final TestEngine engine = new TestEngine();

    private final TestQueue queue = new TestQueue(engine, "q");
    private final RedeliverySpi redelivery = engine.observed().redelivery();
    private final List<BrokerException> refusals = new ArrayList<>();
    private Instant now = Instant.ofEpochMilli(1_000_000);
    private Executor executor = Runnable::run;
    private final HttpConsumers consumers = new HttpConsumers(
            new WebSettings(10, 10, 10, 1, 10, AllowedTargets.NONE), task -> executor.execute(task), () -> now);

    private HttpConsumer open() {
        ConsumerKey key = consumers.newKey("default", EndpointKind.QUEUE, "q", "client");
        return consumers.open(
                key,
                ClientIdentity.inServer(key.user()),
                OPTIONS,
                engine.observed().vpn("default"),
                MemoryBudget.of(engine.broker()),
                () -> redelivery.bindFlow(
                        Caller.management("default"), new BindRequest(EndpointKind.QUEUE, "q", "client")));
    }

    private PendingReceive receive(Consumer<List<UnsettledMessage>> onAnswer) {
        return new PendingReceive() {
            @Override
            public boolean waits() {
                return true;
            }

            @Override
            public int maxMessages() {
                return 1;
            }

            @Override
            public long deadlineMillis() {
                return Long.MAX_VALUE;
            }

            @Override
            public void respond(List<UnsettledMessage> messages) {
                onAnswer.accept(messages);
            }

            @Override
            public void fail(BrokerException refusal) {
                refusals.add(refusal);
            }
        };
    }

    @Test
    void failureToBuildTheResponseFailsTheReceiveAndReturnsTheMessageUncounted() {
        queue.put(Message.to(TopicName.of("t")).text("a").build());

        open().receive(receive(messages -> {
            throw new IllegalStateException("no JSON");
        }));

        assertThat(refusals).extracting(BrokerException::code).containsExactly(ErrorCode.INTERNAL_ERROR);
        assertThat(queue.events()).containsExactly("returned 1");
    }

    @Test
    void receiveAtTheUnsettledLimitWaitsWithoutSpinningUntilAMessageReturns() {
        Deque<Runnable> tasks = new ConcurrentLinkedDeque<>();
        executor = tasks::add;
        queue.put(Message.to(TopicName.of("t")).text("a").build());
        queue.put(Message.to(TopicName.of("t")).text("b").build());
        HttpConsumer consumer = open();
        List<UnsettledMessage> answered = new ArrayList<>();
        List<UnsettledMessage> earlier = new ArrayList<>();
        // The second receive is accepted while there is room, but the first then reaches the limit of unsettled
        // messages.
        engine.spy().intercept(ConsumerSession.class, "present", call -> {
            engine.spy().restore(ConsumerSession.class, "present");
            consumer.receive(receive(answered::addAll));
            return call.proceed();
        });
        consumer.receive(receive(earlier::addAll));

        tasks.remove().run();
        tasks.remove().run();

        assertThat(engine.spy().calls(ConsumerSession.class, "whenAvailable")).isEmpty();
        assertThat(tasks).isEmpty();
        assertThat(answered).isEmpty();

        consumer.releaseUndelivered(earlier);
        // If the delivery attempt was already stored, the release needs a commit and so completes asynchronously.
        await().until(() -> engine.vpn()
                        .messages(EndpointKind.QUEUE, "q")
                        .after(0, 1)
                        .get(0)
                        .state()
                == MessageState.FREE);
        tasks.remove().run();

        assertThat(answered).extracting(held -> held.delivery().msgId()).containsExactly(1L);
    }

    @Test
    void receiveIsOverdueOnceItsDeadlineHasPassed() {
        executor = task -> {};
        HttpConsumer consumer = open();
        consumer.receive(receive(messages -> {}));
        assertThat(consumer.isOverdue()).isFalse();

        now = Instant.ofEpochMilli(Long.MAX_VALUE);

        assertThat(consumer.isOverdue()).isTrue();
    }

    @Test
    void executorFailureInOneTickDoesNotPreventLaterTimeouts() {
        open();
        now = now.plusSeconds(2);
        executor = task -> {
            throw new IllegalStateException("the server has no thread just now");
        };

        consumers.tick();
        open();
        executor = Runnable::run;
        now = now.plusSeconds(2);
        consumers.tick();

        assertThat(queue.events()).as("both ended").containsExactly("closed", "closed");
    }

    @Test
    void stopEndsAllConsumersAndRejectsNewOnes() {
        open();

        consumers.stop();

        assertThat(queue.events()).containsExactly("closed");
        assertThatExceptionOfType(BrokerException.class)
                .isThrownBy(this::open)
                .matches(refusal -> refusal.code() == ErrorCode.VPN_DOWN);
        assertThat(queue.binds()).hasSize(1);
    }

    /** The application stops during the bind, so no later step would close the flow. */
    @Test
    void flowBoundDuringStopIsClosed() {
        ConsumerKey key = consumers.newKey("default", EndpointKind.QUEUE, "q", "client");

        assertThatExceptionOfType(BrokerException.class)
                .isThrownBy(() -> consumers.open(
                        key,
                        ClientIdentity.inServer(key.user()),
                        OPTIONS,
                        engine.observed().vpn("default"),
                        MemoryBudget.of(engine.broker()),
                        () -> {
                            ConsumerFlow bound = redelivery.bindFlow(
                                    Caller.management("default"), new BindRequest(EndpointKind.QUEUE, "q", "client"));
                            consumers.stop();
                            return bound;
                        }));

        assertThat(engine.vpn().flows(EndpointKind.QUEUE, "q")).isEmpty();
    }
}
