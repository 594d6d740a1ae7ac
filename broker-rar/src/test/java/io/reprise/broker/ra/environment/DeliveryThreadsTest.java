package io.reprise.broker.ra.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryThreadsTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor server = new ManualAdapterExecutor(broker);
    private final List<Optional<String>> alarms = new ArrayList<>();
    private final List<String> started = new CopyOnWriteArrayList<>();
    private final Semaphore service = new Semaphore(0);

    @AfterEach
    void release() {
        service.release(10_000);
    }

    @Test
    void aBeanWithoutAThreadGetsOneBeyondTheCeiling() {
        DeliveryThreads threads = upTo(40);
        AdapterExecutor slow = block(threads, "slow", 50, service);
        await().until(() -> started.size() == 40);

        block(threads, "other", 3, service);

        await().until(() -> started.contains("other"));
        assertThat(slow.waitingTasks()).isEqualTo(10 + 2);
    }

    @Test
    void aFreeThreadGoesToTheBeanThatHasTheFewest() {
        DeliveryThreads threads = upTo(6);
        Semaphore recovering = new Semaphore(0);
        block(threads, "greedy", 10, recovering);
        block(threads, "modest", 2, service);
        await().until(() -> started.size() == 7);

        recovering.release(2);

        await().until(() -> started.size() == 8);
        assertThat(started).endsWith("modest");
        recovering.release(8);
    }

    @Test
    void theAlarmNamesTheBusiestBeansAndClears() {
        DeliveryThreads threads = upTo(3);
        block(threads, "a", 1, service);
        block(threads, "b", 5, service);

        assertThat(nextAlarm())
                .contains(
                        "3 threads are busy, and the system property reprise.maxDeliveryThreads is 3. Most are used by b (2), a (1)");

        release();
        await().pollInSameThread().until(() -> nextAlarm().isEmpty());
    }

    @Test
    void sessionsThatFindNoMessageShareAFewThreads() {
        List<Runnable> workers = new ArrayList<>();
        DeliveryThreads threads = new DeliveryThreads(150, workers::add, server, alarms::add);
        AtomicInteger polls = new AtomicInteger();
        for (int i = 0; i < 200; i++) {
            threads.forBean("idle" + i).execute(polls::incrementAndGet);
        }

        List.copyOf(workers).forEach(Runnable::run);

        assertThat(polls).hasValue(200);
        assertThat(workers).hasSize(DeliveryThreads.MAX_POLLING);
    }

    @Test
    void aStalledDatasourceHoldsFewThreads() {
        DeliveryThreads threads = upTo(150);
        for (int i = 0; i < 200; i++) {
            threads.forDataSource("stalled").execute(service::acquireUninterruptibly);
        }

        threads.forDataSource("healthy").execute(() -> started.add("test"));

        await().until(() -> started.contains("test"));
        assertThat(threads.forBean("any").waitingTasks()).isEqualTo(192);
    }

    @Test
    void aTaskThatThrowsFreesItsThread() {
        AdapterExecutor bean = upTo(1).forBean("bean");

        bean.execute(() -> {
            throw new StackOverflowError();
        });
        bean.execute(() -> started.add("next"));

        await().until(() -> started.contains("next"));
    }

    @Test
    void stoppingEndsAThreadAfterItsTaskWithoutAnInterrupt() throws Exception {
        CachedThreads cached = new CachedThreads(server);
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        cached.execute(() -> {
            worker.complete(Thread.currentThread());
            service.acquireUninterruptibly();
            started.add("interrupted: " + Thread.currentThread().isInterrupted());
        });
        server.runAll();
        Thread thread = worker.get();

        cached.stop();
        release();
        thread.join();

        assertThat(started).containsExactly("interrupted: false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "10001", "many", "", "99999999999"})
    void refusesAnInvalidCeiling(String value) {
        assertThatThrownBy(() -> ceilingOf(value)).hasMessageContainingAll("reprise.maxDeliveryThreads", "1 to 10000");
    }

    @Test
    void readsTheCeilingThatTheReferenceDescribes() throws Exception {
        assertThat(ceilingOf(" 300 ")).isEqualTo(300);
        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Delivery threads", """
                | Property | Allowed | Default | Meaning |
                |---|---|---|---|
                | `%s` | 1–%d | `%d` | How many deliveries the server's beans [run at once](../tuning.md#slow-beans). A bean that runs none can always start one more. |
                """.formatted(
                DeliveryThreads.PROPERTY, DeliveryThreads.MAX_CEILING, DeliveryThreads.readCeiling(new Properties())));
    }

    private static int ceilingOf(String value) {
        Properties properties = new Properties();
        properties.setProperty("reprise.maxDeliveryThreads", value);
        return DeliveryThreads.readCeiling(properties);
    }

    private DeliveryThreads upTo(int ceiling) {
        return new DeliveryThreads(ceiling, task -> new Thread(task).start(), server, alarms::add);
    }

    private AdapterExecutor block(DeliveryThreads threads, String name, int deliveries, Semaphore until) {
        AdapterExecutor bean = threads.forBean(name);
        for (int i = 0; i < deliveries; i++) {
            bean.execute(() -> {
                bean.beforeApplicationCode();
                started.add(name);
                until.acquireUninterruptibly();
            });
        }
        return bean;
    }

    private Optional<String> nextAlarm() {
        server.elapseDelays();
        server.runAll();
        return alarms.get(alarms.size() - 1);
    }
}
