package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's sends to one VPN. Those that a departing owner did not execute go to the next owner, in their original order and ahead
 * of newer ones. Thread-safe; the monitor is never held while a send runs or settles.
 */
public final class SendQueue {
    /** Bounds the messages that wait for an owner or for another node's answer. A single larger work unit is allowed. */
    static final long CREDIT_BYTES = 8L << 20;

    /** Lets the owner's own time-out, which often gives a definite outcome, arrive first. */
    private static final Duration ANSWER_GRACE = Duration.ofSeconds(2);

    private final OwnerRoute route;
    private final Executor workers;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final SerialWork resumption;
    private final Queue<Queued> waiting = new PriorityQueue<>(Comparator.comparingLong(Queued::number));
    private final Set<PendingSend> unanswered = ConcurrentHashMap.newKeySet();
    private final Set<Queued> running = new HashSet<>();
    private @Nullable Target current;
    private boolean currentRefuses;
    private boolean resuming;
    private @Nullable Long replacedNanos;
    private long lastNumber;
    private long usedBytes;

    private record Queued(long number, long creditBytes, PendingSend send) {}

    public SendQueue(OwnerRoute route, Executor workers, MemoryBudget budget) {
        this.route = route;
        this.workers = workers;
        this.budget = budget;
        this.memory = budget.openQueued();
        this.resumption = new SerialWork(workers, this::resume);
    }

    /**
     * Sends a request to the owner. A request with messages may block for credit.
     *
     * @param local the sender's connection to this node's engine
     */
    public PendingOutcome submit(SendRequest request, VpnSpi local) {
        List<LinkedDelivery> linked = new ArrayList<>(0);
        boolean anyLocal = false;
        for (Delivery delivery : request.unit().acknowledgements()) {
            if (delivery instanceof LinkedDelivery remote) {
                linked.add(remote);
            } else {
                anyLocal |= delivery.token() != Delivery.NO_TOKEN;
            }
        }
        PendingSend send = new PendingSend(request, local, linked);
        if (anyLocal || !linked.isEmpty()) {
            sendTo(originOf(linked, anyLocal), send);
        } else {
            enqueue(send);
        }
        return send;
    }

    /** Like {@link #submit}, for a request without acknowledgements. Returns null, without any effect, unless it can go to another node at once. */
    public @Nullable PendingOutcome trySubmit(SendRequest request, VpnSpi local) {
        PendingSend send = new PendingSend(request, local, List.of());
        Queued queued;
        Target owner;
        synchronized (this) {
            owner = route.target();
            queued = new Queued(++lastNumber, request.sizeBytes(), send);
            if (!(owner instanceof Target.Remote)
                    || !waiting.isEmpty()
                    || resuming
                    || !hasCredit()
                    || claim(owner, queued) == null) {
                return null;
            }
            usedBytes += queued.creditBytes();
            memory.set(usedBytes);
        }
        start(queued, owner);
        return send;
    }

    /** Returns the owner that all the deliveries came from; null if their owners differ or it is gone. */
    private @Nullable Target originOf(List<LinkedDelivery> linked, boolean anyLocal) {
        Target target = route.target();
        if (target instanceof Target.Remote owner) {
            return !anyLocal && linked.stream().allMatch(delivery -> delivery.link() == owner.link()) ? target : null;
        }
        return linked.isEmpty() ? target : null;
    }

    /** Sends a work unit with acknowledgements only to the owner that made the deliveries. A later owner redelivers the messages. */
    private void sendTo(@Nullable Target origin, PendingSend send) {
        if (origin == null) {
            send.settle(deliveryLost());
        } else {
            attempt(send, origin, outcome -> send.settle(outcome == null ? deliveryLost() : outcome));
        }
    }

    private Rejected deliveryLost() {
        return new Rejected(
                ErrorCode.DELIVERY_LOST,
                "Nothing was committed: the owner of VPN '" + route.vpnName()
                        + "' changed or was disconnected after a message was delivered");
    }

    private void attempt(PendingSend send, Target target, Consumer<@Nullable CommitOutcome> listener) {
        if (target instanceof Target.Local) {
            send.attempt(target, listener);
            return;
        }
        unanswered.add(send);
        send.attempt(target, outcome -> {
            unanswered.remove(send);
            listener.accept(outcome);
        });
    }

    private void enqueue(PendingSend send) {
        long creditBytes = route.target() instanceof Target.Local ? 0 : send.request.sizeBytes();
        if (creditBytes > 0 && !takeCredit(creditBytes)) {
            send.settle(new Rejected(
                    ErrorCode.BACK_PRESSURE,
                    "not stored: the owner of VPN '" + route.vpnName()
                            + "' did not take earlier messages within publishTimeout, "
                            + route.timeout().toMillis() + " ms"));
            return;
        }
        Queued queued;
        Target target;
        synchronized (this) {
            queued = new Queued(++lastNumber, creditBytes, send);
            target = waiting.isEmpty() && !resuming ? claim(route.target(), queued) : null;
            if (target == null) {
                waiting.add(queued);
            }
        }
        if (target == null) {
            resumption.signal();
        } else {
            start(queued, target);
        }
    }

    private synchronized boolean takeCredit(long bytes) {
        boolean granted = Uninterruptibly.awaitCondition(
                this, this::hasCredit, route.timeout().toNanos());
        usedBytes += granted ? bytes : 0;
        memory.set(usedBytes);
        return granted;
    }

    /** An empty queue has credit even if memory is short, because only answers to its own sends would wake a waiting sender. */
    private boolean hasCredit() {
        return usedBytes == 0 || (usedBytes < CREDIT_BYTES && !budget.isQueueShareUsed());
    }

    /** A new owner is used only once the previous one can no longer hand a request back, which preserves the order. */
    private synchronized @Nullable Target claim(@Nullable Target target, Queued queued) {
        if (target == null || (target.equals(current) ? currentRefuses : !running.isEmpty())) {
            return null;
        }
        current = target;
        replacedNanos = null;
        currentRefuses = false;
        running.add(queued);
        return target;
    }

    private void start(Queued queued, Target target) {
        attempt(queued.send(), target, outcome -> {
            synchronized (this) {
                if (!running.remove(queued)) {
                    return;
                }
                if (outcome == null) {
                    currentRefuses = true;
                    waiting.add(queued);
                }
            }
            if (outcome == null) {
                resumption.signal();
            } else {
                finish(queued, outcome);
            }
        });
    }

    private void finish(Queued queued, CommitOutcome outcome) {
        if (queued.creditBytes() > 0) {
            synchronized (this) {
                usedBytes -= queued.creditBytes();
                memory.set(usedBytes);
                notifyAll();
            }
        }
        queued.send().settle(outcome);
    }

    private void resume() {
        for (Runnable next = nextWaiting(); next != null; next = nextWaiting()) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable nextWaiting() {
        Queued first = waiting.peek();
        Runnable action = first == null ? null : actionFor(first);
        resuming = action != null;
        if (resuming) {
            waiting.remove();
        }
        return action;
    }

    private @Nullable Runnable actionFor(Queued queued) {
        BrokerException refusal = route.refusalSince(queued.send().createdNanos);
        if (refusal != null) {
            return () -> finish(queued, new Rejected(refusal.code(), String.valueOf(refusal.getMessage())));
        }
        Target target = claim(route.target(), queued);
        if (target == null) {
            return null;
        }
        // An XA step may block. Its caller waits for it, so no later request depends on its order.
        Runnable start = () -> start(queued, target);
        return queued.send().request.step().blocks() ? () -> workers.execute(start) : start;
    }

    /** Resumes or rejects waiting sends. Never blocks. */
    public void maintain() {
        takeAbandoned()
                .forEach(queued -> finish(
                        queued,
                        new Unknown(
                                "Another node took over VPN '" + route.vpnName() + "' while this was being stored")));
        synchronized (this) {
            if (running.isEmpty() && !Objects.equals(current, route.target())) {
                // Lets the former owner's state be garbage-collected.
                current = null;
            }
            if (waiting.isEmpty()) {
                return;
            }
        }
        resumption.signal();
    }

    /**
     * Gives up the sends that are still running in this node's engine after another node has taken the VPN over. The local commit thread
     * may hang in the database driver. It is fenced, so later sends cannot overtake these.
     */
    private synchronized List<Queued> takeAbandoned() {
        if (!(current instanceof Target.Local own) || !route.isSuperseded(own.epoch())) {
            replacedNanos = null;
        } else if (replacedNanos == null) {
            replacedNanos = System.nanoTime();
        } else if (System.nanoTime() - replacedNanos >= OwnerRoute.RETURN_LIMIT.toNanos()) {
            List<Queued> abandoned = List.copyOf(running);
            running.clear();
            return abandoned;
        }
        return List.of();
    }

    /** Reports sends as unknown if the owner has not answered in time. */
    public void expire() {
        long oldestNanos =
                System.nanoTime() - route.timeout().plus(ANSWER_GRACE).toNanos();
        for (PendingSend send : unanswered) {
            if (send.createdNanos - oldestNanos < 0 && unanswered.remove(send)) {
                send.settle(
                        new Unknown("The owner of VPN '" + route.vpnName() + "' did not answer within publishTimeout, "
                                + route.timeout().toMillis() + " ms"));
            }
        }
    }

    /** Returns those of the {@link #outstanding()} sends in which a caller publishes to a topic. */
    public synchronized List<PendingOutcome> outstanding(Caller caller, TopicName topic) {
        return Stream.concat(waiting.stream().map(Queued::send), unanswered.stream())
                .filter(send -> send.request.caller().equals(caller)
                        && send.request.unit().publishes().stream()
                                .anyMatch(message -> message.topic().equals(topic)))
                .map(PendingOutcome.class::cast)
                .toList();
    }

    /** Returns the sends that wait for an owner or for another node's answer. */
    public synchronized List<PendingOutcome> outstanding() {
        return Stream.<PendingOutcome>concat(waiting.stream().map(Queued::send), unanswered.stream())
                .toList();
    }
}
