package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/** Group commit for the filters of queues: one caller writes all the changes that gathered during the previous commit. Thread-safe. */
public final class SubscriptionChanges {
    private final VpnCore core;
    private final BlockingQueue<Change> waiting = new LinkedBlockingQueue<>();

    private record Change(String queueName, Set<TopicFilter> filters, AtomicReference<RuntimeException> failure) {}

    public SubscriptionChanges(VpnCore core) {
        this.core = core;
    }

    /** Sets a queue's filters. Returns when the change is durable, and throws if it fails. */
    void set(String queueName, Set<TopicFilter> filters) {
        Change change = new Change(queueName, filters, new AtomicReference<>());
        waiting.add(change);
        // Only callers that wait for a commit anyway contend for this monitor.
        synchronized (this) {
            if (waiting.contains(change)) {
                List<Change> batch = new ArrayList<>();
                waiting.drainTo(batch);
                commit(batch);
            }
        }
        RuntimeException failure = change.failure().get();
        if (failure != null) {
            throw failure;
        }
    }

    private void commit(List<Change> batch) {
        try {
            ConfigurationDraft.commit(
                    core,
                    draft -> batch.forEach(
                            change -> new EndpointSteps(draft).setSubscriptions(change.queueName(), change.filters())));
        } catch (RuntimeException e) {
            if (batch.size() > 1
                    && e instanceof BrokerException refusal
                    && refusal.code().httpStatus() < 500) {
                // One invalid change must not fail the others.
                batch.forEach(change -> commit(List.of(change)));
            } else {
                batch.forEach(change -> change.failure().set(e));
            }
        }
    }
}
