package io.reprise.broker.web.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.settings.AllowedTargets;
import io.reprise.broker.web.settings.WebSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The retries of one response are marked in one commit [LOG.md L24]. */
@Timeout(60)
class JointMarkTest {
    private static final int MESSAGES = 250;
    private static final Duration NEVER = Duration.ofDays(1);

    @AutoClose
    private final InMemoryBroker engine =
            InMemoryBroker.start(InstantSource.system(), settings -> settings.withMarkAges(NEVER, NEVER));

    private final HttpConsumers consumers = new HttpConsumers(
            new WebSettings(10, 10, 10, MESSAGES, 10, AllowedTargets.NONE),
            task -> new Thread(task).start(),
            InstantSource.system());

    @BeforeEach
    void failEachMessageOnce() {
        engine.administration()
                .createEndpoint(EndpointKind.QUEUE, "q", ScriptedBean.queue("plain"), List.of(TopicFilter.of("t")));
        IntStream.range(0, MESSAGES)
                .forEach(i -> engine.vpn().commit(ScriptedBean.publishing("m")).orThrow());
        HttpConsumer consumer = open();
        receive(consumer)
                .forEach(message ->
                        consumer.settle(message, Outcome.FAIL).await().orThrow());
    }

    @Test
    void oneCommitMarksAllAndACrashCountsEach() {
        AtomicInteger commits = new AtomicInteger();
        engine.store("default")
                .onAppend(entry -> commits.addAndGet(
                        EntryCodec.decode(entry.head()).effects().stream().anyMatch(Effect.Presented.class::isInstance)
                                ? 1
                                : 0));

        assertAttempt(2, receive(open()));

        assertThat(commits).hasValue(1);
        engine.reopen("default");
        assertAttempt(3, receive(open()));
    }

    @Test
    void aRefusedCommitFailsTheReceiveAndCountsNothing() {
        engine.flush("default");
        HttpConsumer consumer = open();
        engine.store("default").refuseNextAppend("disk full");

        assertThatThrownBy(() -> receive(consumer)).hasMessageContaining("disk full");

        assertAttempt(2, receive(consumer));
    }

    private static void assertAttempt(int attempt, List<UnsettledMessage> messages) {
        assertThat(messages)
                .map(message -> message.delivery().msgId())
                .hasSize(MESSAGES)
                .isSorted();
        assertThat(messages).allMatch(message -> message.delivery().deliveryCount() == attempt);
    }

    private HttpConsumer open() {
        return consumers.open(
                consumers.newKey("default", EndpointKind.QUEUE, "q", "client"),
                ClientIdentity.inServer("client"),
                new ConsumerOptions("", "", Prefetch.INHERIT, RedeliveryOverride.NONE, NEVER),
                engine.broker().vpn("default"),
                MemoryBudget.of(engine.broker()),
                () -> engine.broker()
                        .redelivery()
                        .bindFlow(Caller.management("default"), new BindRequest(EndpointKind.QUEUE, "q", "client")));
    }

    private static List<UnsettledMessage> receive(HttpConsumer consumer) {
        Receive receive = new Receive(MESSAGES, Long.MAX_VALUE, true, new CompletableFuture<>());
        consumer.receive(receive);
        return receive.answer.join();
    }

    private record Receive(
            int maxMessages, long deadlineMillis, boolean waits, CompletableFuture<List<UnsettledMessage>> answer)
            implements PendingReceive {
        @Override
        public void respond(List<UnsettledMessage> messages) {
            answer.complete(messages);
        }

        @Override
        public void fail(BrokerException error) {
            answer.completeExceptionally(error);
        }
    }
}
