package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One consumer session. Its callbacks run on the simulation's thread, and it settles deliveries only when a step
 * requests that.
 */
abstract class Client {
    /** The SPI paths that the protocols use. */
    enum Kind {
        /** A synchronous Jakarta Messaging receive. */
        POLLING,
        /** A bean, a message listener, an HTTP consumer or a webhook. */
        PUSHED,
        /** A bean with several messages per transaction. */
        BATCHING,
        /** An AMQP link or an MQTT session. */
        REMOTE
    }

    final int slot;
    final Binding binding;
    final List<OpenDelivery> unsettledDeliveries = new ArrayList<>();

    /** The number of further messages that the client has requested. */
    int credit;

    private final Queue<Runnable> tasks;
    private final Queue<Delivery> arrivals = new ArrayDeque<>();

    Client(int slot, Binding binding) {
        this(slot, binding, new ConcurrentLinkedQueue<>());
    }

    Client(int slot, Binding binding, Queue<Runnable> tasks) {
        this.tasks = tasks;
        this.slot = slot;
        this.binding = binding;
    }

    static Client open(int slot, Binding binding) {
        return switch (binding.request.kind()) {
            case POLLING -> new PollingClient(slot, binding);
            case PUSHED -> new PushedClient(slot, binding);
            case BATCHING -> new BatchingClient(slot, binding);
            case REMOTE -> new RemoteClient(slot, binding, new SharedConnection(binding));
        };
    }

    void addCredit(int messages) {
        credit += messages;
    }

    void revokeCredit() {
        credit = 0;
    }

    /** Whether the broker must deliver the next eligible message to this client. */
    boolean isWaiting() {
        return credit > 0;
    }

    boolean isRemote() {
        return false;
    }

    /** Runs the callbacks that are due, and returns whether anything happened. */
    boolean run() {
        boolean any = hasTasks();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        return any;
    }

    final boolean hasTasks() {
        return !tasks.isEmpty();
    }

    final Executor executor() {
        return tasks::add;
    }

    final void arrived(Delivery delivery) {
        arrivals.add(delivery);
    }

    final @Nullable Delivery nextArrival() {
        return arrivals.poll();
    }

    final boolean hasLaterArrivalOf(Delivery delivery) {
        return arrivals.stream().anyMatch(later -> later.msgId() == delivery.msgId() && later.replay() == 0);
    }

    OpenDelivery hold(ExpectedCopy copy, Delivery delivery) {
        OpenDelivery taken = new OpenDelivery(this, copy, delivery);
        unsettledDeliveries.add(taken);
        if (copy.present) {
            copy.holder = taken;
            copy.minAttempts = delivery.deliveryCount() - 1;
            copy.maxAttempts = copy.minAttempts;
        }
        return taken;
    }

    /** Returns up to {@code count} of the oldest deliveries, which a step settles together. */
    List<OpenDelivery> oldest(int count) {
        return List.copyOf(unsettledDeliveries.subList(0, Math.min(count, unsettledDeliveries.size())));
    }

    abstract PendingOutcome settle(Delivery delivery, Outcome outcome);

    /** Returns the delivery that a work unit must acknowledge for this one, or null if there is none. */
    @Nullable
    Delivery enlist(Delivery delivery) {
        return delivery;
    }

    /** Closes the session in an orderly way. */
    abstract void close();

    /** Records the effect of an orderly close on an unsettled delivery. */
    void closedWith(OpenDelivery unsettled) {
        unsettled.failed();
    }

    @Override
    public String toString() {
        return "consumer " + slot;
    }
}
