package io.reprise.broker.it.junit.driver;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a test can ask of its broker. Arguments and results are serializable, and methods are not overloaded. */
public interface BrokerDriver {
    /** Returns a random id that changes when the server restarts or reloads. */
    String instanceId();

    /** Removes what an earlier run has left in the broker and the default datasource of a kept server. */
    void beginRun();

    /** Empties the broker, and restores the configuration with which it started. */
    void beginClass();

    /** Empties the broker, and restores the configuration that it had before the first test of the class. */
    void beginTest();

    Instant now();

    void advance(Duration time);

    void loadDefinitions(String fileName, byte[] content);

    int loadMessages(String fileName, byte[] content);

    void createQueue(String name, List<String> topicFilters);

    void publish(String topic, String text, Map<String, Object> properties);

    void send(String queue, String text, Map<String, Object> properties);

    void startReplay(String queue, Instant from);

    void awaitCaughtUp(String queue, Duration timeout);

    /** Pauses all durable endpoints, waits until their transactions have ended, and returns the id of the pause. */
    String pauseDelivery(Duration timeout);

    /** Does nothing if the pause has ended. */
    void resumeDelivery(String pauseId);

    void createRestorePoint(String name, String pauseId, List<String> applications, List<String> withoutQueues);

    /** Waits until a point's endpoints are empty. Fails if they have consumed nothing since the point. */
    void awaitProcessed(String point, Duration timeout);

    /** Returns what the plan of a recovery says about requests that it would not answer. */
    List<String> describeRequests(String point);

    void replayFromRestorePoint(String queue, String name);

    /** Returns the recovery's id, once the database can be restored. */
    long beginRecovery(String point, List<String> queues, List<String> withoutQueues, Duration timeout);

    /** Returns once all work is redone. */
    void finishRecovery(long id, boolean dropSends, int batchSize, Duration timeout);

    @Nullable
    Body snapshot(String topic);

    void failNextCommit();

    void deliverNextMessageTwice();

    void restart();

    /** Also returns the messages whose body only the test can compare with the filter. */
    List<ObservedMessage> find(MessageFilter filter);

    /** Returns the bodies of the messages that {@link #find} returns. */
    List<Body> bodies(MessageFilter filter);

    /** Describes the histories of the matching messages and the conditions of their endpoints. */
    String explain(MessageFilter filter);

    boolean isEmpty();

    /** Describes the endpoints that have messages, with the histories of those messages. */
    String explainBacklogs();
}
