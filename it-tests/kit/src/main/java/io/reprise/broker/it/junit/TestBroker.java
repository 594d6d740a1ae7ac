package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.replay.RecoveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A test's client of the VPN {@code default}. It is the same for an embedded broker and for one in WildFly. A call that the broker
 * refuses throws {@link IllegalStateException} with the reason. Thread-safe.
 */
public final class TestBroker {
    /** How long an assertion waits by default. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    /** How long a recovery may take that redeploys the application. */
    static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

    private static final Set<Class<?>> PROPERTY_TYPES = Set.of(
            String.class, Boolean.class, Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class);

    private final BrokerDriver driver;
    private final TestFiles files;
    private final List<String> withoutQueues;

    TestBroker(BrokerDriver driver, TestFiles files) {
        this(driver, files, List.of());
    }

    private TestBroker(BrokerDriver driver, TestFiles files, List<String> withoutQueues) {
        this.withoutQueues = withoutQueues;
        this.driver = driver;
        this.files = files;
    }

    /** Creates a queue with the Jakarta Messaging defaults: competing consumers, 10 deliveries and no back-off. */
    public void createQueue(String name, String... topicFilters) {
        driver.createQueue(name, List.of(topicFilters));
    }

    /**
     * Imports a definitions document, and replaces the objects that differ from it. An invalid one changes nothing.
     *
     * @param file a resource of the test, or a path from its working directory; at most 32 MB
     */
    public void loadDefinitions(String file) {
        driver.loadDefinitions(file, files.read(file));
    }

    /**
     * Publishes the messages of a JSON Lines file in order, such as the output of {@code reprise log export}. If a line is invalid,
     * nothing is published. If the broker refuses a message, those before it stay.
     *
     * @param file as for {@link #loadDefinitions}
     * @return the number of messages in the file
     */
    public int loadMessages(String file) {
        return driver.loadMessages(file, files.read(file));
    }

    /** Sends a persistent text message to a topic. The requested faults do not affect this call. */
    public void publish(String topic, String text) {
        publish(topic, text, Map.of());
    }

    /** Properties such as {@code JMS_Reprise_Retained} have the same effect as from a Jakarta Messaging sender. */
    public void publish(String topic, String text, Map<String, ?> properties) {
        driver.publish(topic, text, checked(properties));
    }

    /** Sends a persistent text message to a queue. The requested faults do not affect this call. */
    public void sendToQueue(String queue, String text) {
        sendToQueue(queue, text, Map.of());
    }

    public void sendToQueue(String queue, String text, Map<String, ?> properties) {
        driver.send(queue, text, checked(properties));
    }

    private static Map<String, Object> checked(Map<String, ?> properties) {
        properties.forEach(TestBroker::requireProperty);
        return new LinkedHashMap<>(properties);
    }

    static void requireProperty(String name, @Nullable Object value) {
        if (value == null || !PROPERTY_TYPES.contains(value.getClass())) {
            throw new IllegalArgumentException(
                    "Property " + name + " = " + value + "; allowed: a String, a Boolean or a boxed number");
        }
    }

    /** Replays the messages that the replay log received at or after a time on the broker's clock; see {@link #now}. */
    public void startReplay(String queue, Instant from) {
        driver.startReplay(queue, from);
    }

    /**
     * Waits until the consumers have caught up with a queue's last replay, and with the messages published during it. Throws if the replay
     * fails, or if any of these messages was dead-lettered or deleted instead.
     */
    public void awaitCaughtUp(String queue) {
        driver.awaitCaughtUp(queue, DEFAULT_TIMEOUT);
    }

    /**
     * Waits until the consumers have finished their open messages, and names that position. It replaces a point of the same name. The VPN
     * needs a replay log.
     */
    public void createRestorePoint(String name) {
        createRestorePoint(name, () -> {});
    }

    /** As {@link #createRestorePoint(String)}, and runs a backup at exactly that position. Delivery is paused meanwhile. */
    public void createRestorePoint(String name, Runnable backup) {
        createRestorePoint(name, List.of(), backup);
    }

    /**
     * As {@link #createRestorePoint(String, Runnable)}, for the beans of a deployment such as {@code shop.war}. Its recovery redeploys the
     * application, so the test must run as a client.
     */
    public void createRestorePoint(String name, String application, Runnable backup) {
        if (System.getProperty(DriverCall.SECRET) != null) {
            throw new IllegalStateException("A recovery redeploys " + application
                    + ", so this test cannot run in the server. Add @RunAsClient to it");
        }
        createRestorePoint(name, List.of(application), backup);
    }

    private void createRestorePoint(String name, List<String> applications, Runnable backup) {
        String pause = driver.pauseDelivery(DEFAULT_TIMEOUT);
        try {
            backup.run();
            driver.createRestorePoint(name, pause, applications, withoutQueues);
        } finally {
            driver.resumeDelivery(pause);
        }
    }

    /**
     * Returns a client whose restore points, rehearsals and recoveries leave these queues of the application out, as {@code --without-queue}
     * does. Use it for a queue whose bean answers another bean's requests, and writes no rows.
     */
    public TestBroker withoutQueues(String... queues) {
        return new TestBroker(driver, files, List.of(queues));
    }

    /**
     * Checks that an application can be recovered. It backs the database up, runs the traffic, waits until the beans have processed it, restores
     * the backup, recovers, and compares all tables with what they were. The test must run as a client, and the VPN needs a replay log.
     *
     * @param application a deployment such as {@code shop.war}
     * @param ignored tables, and columns as {@code table.column}, that may differ
     * @throws AssertionError naming the columns that differ, and why the recovery was not complete
     */
    public void rehearseRecovery(String application, RestorableDatabase database, Runnable traffic, String... ignored) {
        rehearseRecovery(application, database, 1, traffic, ignored);
    }

    /**
     * As {@link #rehearseRecovery(String, RestorableDatabase, Runnable, String...)}, in the batches of {@code reprise recover --batch}. Let
     * the traffic have several messages that change the same rows.
     *
     * @param batchSize from 1 to 1,000
     */
    public void rehearseRecovery(
            String application, RestorableDatabase database, int batchSize, Runnable traffic, String... ignored) {
        if (batchSize < 1 || batchSize > RecoveryOptions.MAX_BATCH_SIZE) {
            throw new IllegalArgumentException(
                    "The batch size is " + batchSize + "; allowed: 1 to " + RecoveryOptions.MAX_BATCH_SIZE);
        }
        createRestorePoint(Rehearsal.POINT, application, database::backUp);
        traffic.run();
        new Rehearsal(driver, database, List.of(ignored)).recoverAndCompare(batchSize);
    }

    /** Recovers from an application's point: stops the application, runs the restore, starts the application, and redoes its work without the sends. */
    public void recover(String point, Runnable restore) {
        recover(point, List.of(), restore, true);
    }

    /**
     * Recovers as {@code reprise recover} does: stops delivery from the queues, runs the restore, and waits until their consumers have redone
     * the work since a restore point, in its original order and without the sends.
     */
    public void recover(String point, List<String> queues, Runnable restore) {
        recover(point, queues, restore, true);
    }

    private void recover(String point, List<String> queues, Runnable restore, boolean dropSends) {
        Duration timeout = queues.isEmpty() ? RESTART_TIMEOUT : DEFAULT_TIMEOUT;
        long id = driver.beginRecovery(point, List.copyOf(queues), withoutQueues, timeout);
        restore.run();
        driver.finishRecovery(id, dropSends, 1, timeout);
    }

    /** As {@link #recover(String, List, Runnable)}, but delivers what the consumers send in the redone transactions. */
    public void recoverKeepingSends(String point, List<String> queues, Runnable restore) {
        recover(point, queues, restore, false);
    }

    /** Replays what a queue has acknowledged since a restore point. Its waiting messages stay. */
    public void replayFromRestorePoint(String queue, String name) {
        driver.replayFromRestorePoint(queue, name);
    }

    /** Returns the text of a topic's retained message; see {@link MessageAssert#bodies()}. */
    public Optional<String> snapshot(String topic) {
        return Optional.ofNullable(driver.snapshot(topic)).map(Body::text);
    }

    /** Returns the time on the broker's clock. It keeps running and never goes back, so earlier tests may have advanced it. */
    public Instant now() {
        return driver.now();
    }

    /**
     * Moves the broker's clock forward. When this returns, the back-offs and delays that ended are over, and expired messages and
     * snapshots are gone. A back-off that starts afterwards counts from the new time.
     */
    public void advance(Duration time) {
        driver.advance(time);
    }

    /**
     * Loses the next acknowledgement. The rest of the consumer's transaction commits, and the message comes again at once, marked
     * as redelivered. Both deliveries count towards the endpoint's limit.
     */
    public void deliverNextMessageTwice() {
        driver.deliverNextMessageTwice();
    }

    /** Rejects the next commit of a client: a transaction, an XA prepare, or a send or acknowledgement outside a transaction. */
    public void failNextCommit() {
        driver.failNextCommit();
    }

    /**
     * Makes the broker discard its memory and recover from the database, without waiting for consumers. Returns when it is ready
     * and message-driven beans are consuming again. Other consumers are closed, and open transactions that received a message fail.
     */
    public void restart() {
        driver.restart();
    }

    /** Begins an assertion on the messages of this test. */
    public MessageAssert assertThatMessage() {
        return new MessageAssert(driver, MessageFilter.ANY, DEFAULT_TIMEOUT, AssertionChain.EMPTY);
    }

    /** Waits until no endpoint has a message. Dead letters, delayed messages and prepared transactions count as left. */
    public void assertNothingLeft() {
        assertNothingLeft(DEFAULT_TIMEOUT);
    }

    public void assertNothingLeft(Duration timeout) {
        if (!Polling.until(timeout, driver::isEmpty)) {
            throw new AssertionError(
                    "Expected nothing to be left after " + timeout.toMillis() + " ms.\n" + driver.explainBacklogs());
        }
    }
}
