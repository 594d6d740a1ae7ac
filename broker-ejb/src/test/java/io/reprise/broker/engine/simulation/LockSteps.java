package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Steps on the cluster lock with which the adapter reserves a client id. Several connections, in slots, want the same id. */
final class LockSteps {
    private static final int SLOTS = 3;
    private static final String SUBSCRIPTION = "client.subscription";

    private LockSteps() {}

    static Step draw(RandomChoices choices) {
        int slot = choices.below(SLOTS);
        return choices.percent(50) ? new Reserve(slot, choices.node()) : new ChangeSubscription(slot);
    }

    /** A lock that was granted. It stays in its slot when it is lost. */
    static final class Held {
        final int node;
        boolean mustBeLost;

        private final LockSpi lock;
        private final AtomicBoolean notified;

        private Held(int node, LockSpi lock, AtomicBoolean notified) {
            this.node = node;
            this.lock = lock;
            this.notified = notified;
        }

        void checkNotified() {
            InMemoryCluster.soon().pollInSameThread().until(() -> notified.get() || !mustBeLost);
            Violation.check(notified.get() == mustBeLost, "client id lost", "on node %d, which kept its link", node);
        }
    }

    /** Frees the slot's lock, and asks for it again. It must be granted exactly if nobody has it. */
    record Reserve(int slot, int node) implements Step {
        @Override
        public void apply(World world) {
            Optional.ofNullable(world.locks.remove(slot)).ifPresent(old -> old.lock.close());
            boolean free = world.locks.values().stream().allMatch(other -> other.mustBeLost);
            AtomicBoolean notified = new AtomicBoolean();
            Optional<LockSpi> lock = world.deployment
                    .broker(node)
                    .coordination()
                    .orElseThrow()
                    .tryLock(Broker.DEFAULT_VPN, "jms/client", "", ClusterLock.Holder.onLoss(() -> notified.set(true)));
            Violation.check(lock.isPresent() == free, "client id", "%s got %s, although free=%s", this, lock, free);
            lock.ifPresent(granted -> world.locks.put(slot, new Held(node, granted, notified)));
        }
    }

    /** Only the current holder may create a durable subscription. */
    record ChangeSubscription(int slot) implements Step {
        @Override
        public void apply(World world) {
            Held held = world.locks.get(slot);
            if (held == null) {
                return;
            }
            Caller caller = Caller.management(Broker.DEFAULT_VPN);
            try {
                held.lock.change(new QueueChange.Subscribe(
                        caller,
                        new DurableSubscription(
                                SUBSCRIPTION,
                                TopicFilter.of("durable"),
                                "",
                                DurableSubscription.Sharing.UNSHARED,
                                true)));
            } catch (BrokerException e) {
                Violation.check(held.mustBeLost, "holder refused", "%s", e.getMessage());
            }
            boolean created = world.monitor()
                    .endpoint(EndpointKind.TOPIC_ENDPOINT, SUBSCRIPTION)
                    .isPresent();
            Violation.check(created != held.mustBeLost, "client id not fenced", "%s: created=%s", this, created);
            if (created) {
                held.lock.change(new QueueChange.Unsubscribe(caller, SUBSCRIPTION));
            }
        }
    }
}
