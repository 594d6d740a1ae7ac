package io.reprise.broker.it.bench;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Row {@code live-wildcard}: subscribers of all subjects of a price list, after a restart. Beside each case, another subscriber gets a
 * direct message every 2 ms, and its latency is measured. A further thread's sleeps are the control: a held loop does not lengthen them, but a
 * busy processor or a pause of the JVM does. A missing message or a wrong status fails the run.
 */
final class WildcardBenchmark {
    static final String ROW = "live-wildcard";

    private static final String ALL = "/Stocks/>";
    private static final int RETURNING = 100;

    /** A second of a link of 3 Mbit/s, and the updates in it. The seconds follow each other without a pause. */
    private static final int EVENTS_PER_SECOND = 1_200;

    private static final int UPDATES_PER_SECOND = 100;

    /** About three minutes of those updates, which is the default age of the history. */
    static final int HISTORY_BYTES = 3_300_000;

    private final VpnSpi vpn;
    private final int subjects;
    private final Callable<Long> databaseBytes;
    private final Random random = new Random(42);

    /** @param databaseBytes counts what MariaDB has sent */
    WildcardBenchmark(VpnSpi vpn, int subjects, Callable<Long> databaseBytes) {
        this.vpn = vpn;
        this.subjects = subjects;
        this.databaseBytes = databaseBytes;
    }

    /** Publishes the price list, before the restart. */
    void fill() throws Exception {
        measure("new subjects", () -> {
            LiveBenchmark.fill(vpn, subjects);
            return "published";
        });
    }

    void run() throws Exception {
        measure("all snapshots", this::readAll);
        measure("returning", this::returnWithNothingMissed);
        measure("slow link", this::readSlowly);
        measure("quiet", this::recoverQuietSubject);
    }

    private String readAll() throws Exception {
        long before = databaseBytes.call();
        try (Subscriber all = new Subscriber(ALL, new LiveStart.Snapshot())) {
            all.awaitStatus();
            require(all.snapshots == subjects, all.snapshots + " snapshots");
        }
        return (databaseBytes.call() - before) / subjects + " B a snapshot from MariaDB";
    }

    private String returnWithNothingMissed() throws InterruptedException {
        LiveStart position = currentPosition();
        List<Subscriber> returning = Stream.generate(() -> new Subscriber(ALL, position))
                .limit(RETURNING)
                .toList();
        for (Subscriber subscriber : returning) {
            try (subscriber) {
                subscriber.awaitStatus();
                require(subscriber.resyncs == 0, "DATA_RESYNC");
            }
        }
        return RETURNING + " subscribers";
    }

    private String readSlowly() throws InterruptedException {
        try (Subscriber slow = new Subscriber(ALL, new LiveStart.Snapshot())) {
            int seconds = 0;
            long newest;
            do {
                update();
                newest = currentPosition().msgId();
                for (int i = 0; i < EVENTS_PER_SECOND && slow.positionMsgId < newest; i++) {
                    slow.next();
                }
                seconds++;
            } while (slow.positionMsgId < newest);
            require(slow.snapshots >= subjects, slow.snapshots + " snapshots");
            return "live after %d s of the link, %d snapshots and %d DATA_RESYNC"
                    .formatted(seconds, slow.snapshots, slow.resyncs);
        }
    }

    /** The position is older than the whole history, and than a subject that has been forgotten. */
    private String recoverQuietSubject() throws InterruptedException {
        LiveStart position = currentPosition();
        publish("forgotten");
        for (int second = 0; second < 200; second++) {
            update();
        }
        publish("quiet");
        try (Subscriber quiet = new Subscriber("quiet", position)) {
            require(quiet.next() instanceof LiveEvent.Received, "no message");
            quiet.awaitStatus();
            require(quiet.resyncs == 0, "DATA_RESYNC");
        }
        return "DATA_SYNC with the missed message";
    }

    private LiveStart.AfterMessage currentPosition() throws InterruptedException {
        try (Subscriber subscriber = new Subscriber("quiet", new LiveStart.Nothing())) {
            subscriber.awaitStatus();
            return new LiveStart.AfterMessage(subscriber.positionMsgId);
        }
    }

    private void publish(String subject) {
        vpn.commit(WorkUnit.publishing(
                        Message.to(TopicName.of(subject)).text("x").build()))
                .orThrow();
    }

    private void update() {
        WorkUnit unit = new WorkUnit();
        random.ints(UPDATES_PER_SECOND, 0, subjects).forEach(number -> unit.publish(LiveBenchmark.price(number)));
        vpn.commit(unit).orThrow();
    }

    private void measure(String name, Callable<String> work) throws Exception {
        long startNanos = System.nanoTime();
        FutureTask<String> task = new FutureTask<>(work);
        Waits latencies = new Waits();
        FutureTask<Waits> sleeps = new FutureTask<>(() -> sleepDuring(task));
        try (Subscriber other = new Subscriber("other", new LiveStart.Nothing())) {
            other.awaitStatus();
            new Thread(sleeps, "control").start();
            new Thread(task, ROW).start();
            do {
                LockSupport.parkNanos(2_000_000);
                latencies.time(() -> {
                    vpn.live()
                            .publish(Message.to(TopicName.of("other"))
                                    .deliveryMode(DeliveryMode.DIRECT)
                                    .build());
                    other.next();
                });
            } while (!task.isDone());
        }
        System.out.printf(
                Locale.ROOT,
                "%s  %d subjects, %s: %s, in %.2f s; another subscriber: %s; a sleep of 2 ms: %s%n",
                ROW,
                subjects,
                name,
                task.get(),
                (System.nanoTime() - startNanos) / 1e9,
                latencies.summary(),
                sleeps.get().summary());
    }

    /** Sees every pause of the JVM, also those that the collectors do not report, such as G1's remark. */
    private static Waits sleepDuring(FutureTask<?> task) throws InterruptedException {
        Waits sleeps = new Waits();
        do {
            sleeps.time(() -> LockSupport.parkNanos(2_000_000));
        } while (!task.isDone());
        return sleeps;
    }

    private static void require(boolean condition, String actual) {
        if (!condition) {
            throw new IllegalStateException(ROW + ": a subscriber got " + actual);
        }
    }

    private final class Subscriber implements AutoCloseable {
        private final Semaphore ready = new Semaphore(0);
        private final LiveSubscription stream;

        long positionMsgId = -1;
        int snapshots;
        int resyncs;

        Subscriber(String filter, LiveStart start) {
            stream = vpn.live()
                    .subscribe(
                            LiveRequest.of(List.of(TopicFilter.ofDirectSubscriber(filter)), start, "bench"),
                            ready::release);
        }

        void awaitStatus() throws InterruptedException {
            LiveEvent event;
            do {
                event = next();
            } while (!(event instanceof LiveEvent.Begun));
        }

        LiveEvent next() throws InterruptedException {
            LiveEvent event = stream.poll();
            while (event == null) {
                require(!stream.isEnded(), "ended: " + stream.endReason());
                ready.acquire();
                event = stream.poll();
            }
            if (event instanceof LiveEvent.Received received) {
                snapshots += received.type() == LiveMessageType.SNAPSHOT ? 1 : 0;
                positionMsgId = received.covers().orElse(positionMsgId);
            } else if (event instanceof LiveEvent.Recovered recovered) {
                resyncs += recovered.complete() ? 0 : 1;
            } else if (event instanceof LiveEvent.Begun begun) {
                positionMsgId = begun.covers();
            }
            return event;
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
