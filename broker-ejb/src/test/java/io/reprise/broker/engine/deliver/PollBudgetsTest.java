package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.spi.consumer.PollLoop;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A send is the name of its queue here. */
class PollBudgetsTest {
    private static final Duration BURST = Duration.ofMillis(250);

    private final AtomicLong nowNanos = new AtomicLong();
    private final PollBudgets<String> budgets = new PollBudgets<>(nowNanos::get);

    @Test
    void aWaitCostsNothingUnlessAConsumerOfTheGroupIsSentToMeanwhile() {
        waitFor(local("a", "thread"), BURST.multipliedBy(3), "elsewhere");

        assertThat(poll(local("a", "thread")).isAllowed()).isTrue();
    }

    @Test
    void aSpentBudgetAffectsOnlyItsSourceAndItsClient() {
        spend(local("a", "thread"));

        assertThat(poll(local("a", "other thread")).isAllowed()).isFalse();
        assertThat(poll(local("b", "thread")).isAllowed()).isFalse();
        assertThat(poll(local("b", "other thread")).isAllowed()).isTrue();
        assertThat(poll(remote("b", "connection")).isAllowed()).isTrue();
    }

    @Test
    void remoteConsumersShareABudgetExceptForTheirOwnSends() {
        spend(remote("a", "one"));

        assertThat(poll(remote("b", "other")).isAllowed()).isFalse();
        assertThat(budgets.polled(remote("b", "other"), new PollLoop(), "b"::equals, true)
                        .isAllowed())
                .isTrue();
    }

    @Test
    void waitsMayTakeAnEighthOfTheTime() {
        Poller poller = local("a", "thread");
        Duration commit = Duration.ofMillis(10);
        spend(poller);
        int waits = 0;

        for (int step = 0; step < 8_000; step++) {
            if (poll(poller).isAllowed()) {
                waitFor(poller, commit, "a");
                waits++;
            } else {
                pass(commit);
            }
        }

        assertThat(waits).isBetween(950, 1_000);
    }

    @Test
    void aConsumerLeavesItsGroupsAfterASecond() {
        poll(local("b", "thread"));

        waitFor(local("a", "thread"), Duration.ofMillis(1_001), "b");

        assertThat(poll(local("a", "thread")).isAllowed()).isTrue();
    }

    @Test
    void aGroupKeepsItsLatestConsumers() {
        IntStream.range(0, 256).forEach(i -> poll(local("q" + i, "thread")));

        waitFor(local("a", "thread"), BURST.multipliedBy(2), "q0");
        assertThat(poll(local("q1", "thread")).isAllowed()).isTrue();

        waitFor(local("a", "thread"), BURST.multipliedBy(2), "q255");
        assertThat(poll(local("q1", "thread")).isAllowed()).isFalse();
    }

    @Test
    void tooManyGroupsAllBeginAnew() {
        spend(local("a", "thread"));

        IntStream.range(0, 5_000).forEach(i -> poll(local("q" + i, "thread " + i)));

        assertThat(poll(local("a", "thread")).isAllowed()).isTrue();
    }

    @Test
    void anIdleGroupIsDroppedWithoutAFurtherPoll() {
        WeakReference<Object> client = pollAsNewClient();

        pass(Duration.ofSeconds(2));

        InMemoryCluster.soon().until(() -> {
            System.gc();
            return client.get() == null;
        });
    }

    private WeakReference<Object> pollAsNewClient() {
        Object client = new Object();
        poll(local("a", client));
        return new WeakReference<>(client);
    }

    private void spend(Poller poller) {
        waitFor(poller, BURST.multipliedBy(2), (String) poller.source());
    }

    private void waitFor(Poller poller, Duration time, String sentMeanwhile) {
        PollBudgets<String>.Wait wait = poll(poller);
        pass(time);
        wait.end(List.of(sentMeanwhile));
    }

    private void pass(Duration time) {
        nowNanos.addAndGet(time.toNanos());
    }

    private PollBudgets<String>.Wait poll(Poller poller) {
        return budgets.polled(poller, new PollLoop(), poller.source()::equals, false);
    }

    private static Poller local(String queue, Object thread) {
        return new Poller(queue, thread, null, "");
    }

    private static Poller remote(String queue, String connection) {
        return new Poller(queue, connection, Poller.REMOTE_CLIENTS, connection);
    }
}
