package io.reprise.broker.web.push;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.PushFigures;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.SerialWork;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running REST delivery point. While a target has capacity, it takes messages from its queues in round-robin order,
 * posts them, and settles them according to the responses.
 *
 * <p>Events are queued with {@link #submit} and handled one at a time by a {@link SerialWork} on the server's threads,
 * which never wait for a target. Access rules do not apply, because an administrator configured the delivery point.
 */
final class DeliveryPoint {
    private static final System.Logger LOG = SafeLogger.of(DeliveryPoint.class);

    private final PointPlan plan;
    private final PushServices services;
    private final BrokerSpi broker;
    private final PushFigures figures;
    private final List<Target> targets;
    private final List<Binding> bindings;
    private final List<Post> posts = new ArrayList<>();
    private final SerialWork work;
    private final Runnable resume;
    private volatile MemoryAccount memory;
    private final Deque<Runnable> told = new ArrayDeque<>();
    private int nextTarget;
    private int nextBinding;
    private boolean retiring;
    private String lastWhy = "";
    private volatile boolean ended;

    DeliveryPoint(PointPlan plan, BrokerSpi broker, PushServices services) {
        this.plan = plan;
        this.broker = broker;
        this.services = services;
        this.figures = services.board().of(plan.vpn(), plan.name());
        this.targets = plan.consumers().stream()
                .map(view -> new Target(plan.vpn(), view, services))
                .toList();
        this.bindings = plan.bindings().stream()
                .map(view -> new Binding(plan.vpn(), view, clientName(), services))
                .toList();
        this.work = new SerialWork(services.executor(), this::step);
        this.resume = work::signal;
        this.memory = openAccount(broker);
    }

    private MemoryAccount openAccount(BrokerSpi of) {
        return MemoryBudget.of(of).open(MemoryUse.UNSETTLED, reason -> tell(this::shed));
    }

    /**
     * Aborts all requests to free memory, and continues with a new account. The messages return without counting an
     * attempt.
     */
    private void shed() {
        posts.forEach(Post::shed);
        memory = openAccount(broker);
    }

    PointPlan plan() {
        return plan;
    }

    private String clientName() {
        return "#rdp/" + plan.name().name();
    }

    private ClientIdentity identity() {
        return new ClientIdentity(clientName(), ClientIdentity.IN_SERVER, true);
    }

    /** Returns whether the delivery point has stopped and has no requests in flight. */
    boolean hasEnded() {
        return ended;
    }

    /** Queues a task for the serial executor. Does not block. */
    private void tell(Runnable what) {
        synchronized (told) {
            told.add(what);
        }
        work.signal();
    }

    private @Nullable Runnable nextTold() {
        synchronized (told) {
            return told.poll();
        }
    }

    /** Triggers the periodic check of timeouts, bindings and targets. Does not block. */
    void tick() {
        tell(this::look);
    }

    /** Stops taking messages, and ends the delivery point once those in flight are settled. Does not block. */
    void retire() {
        tell(() -> {
            retiring = true;
            bindings.forEach(Binding::close);
        });
    }

    /** Stops immediately. Messages in flight return to their queues, and their attempts are counted. */
    void stop() {
        ended = true;
        memory.close();
        bindings.forEach(Binding::end);
    }

    private void step() {
        try {
            for (Runnable next = nextTold(); next != null && !ended; next = nextTold()) {
                next.run();
            }
            if (retiring && posts.isEmpty()) {
                end();
            } else if (!retiring && !ended) {
                fill();
                tellWhetherUp();
            }
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, plan.name().label() + " of VPN '" + plan.vpn() + "' failed", fault);
        }
    }

    private void end() {
        stop();
        targets.forEach(Target::off);
        figures.off();
    }

    private void look() {
        long now = services.clock().millis();
        posts.stream().filter(post -> post.deadlineMillis() <= now).forEach(Post::breakOff);
        if (!retiring) {
            bindings.forEach(binding -> binding.bind(broker, Caller.client(plan.vpn(), identity()), this::tell));
            targets.forEach(Target::look);
        }
        if (ended) {
            bindings.forEach(Binding::end); // another thread may have called stop() during the binding
        }
    }

    private void tellWhetherUp() {
        boolean oneBound = bindings.stream().anyMatch(Binding::isBound);
        boolean oneUp = targets.stream().anyMatch(Target::isUp);
        String why = oneBound && oneUp ? "" : oneUp ? whyNotBound() : whyNoTarget();
        if (why.isEmpty()) {
            figures.up();
        } else if (!why.equals(lastWhy)) {
            figures.down(why, services.clock().instant());
        }
        lastWhy = why;
    }

    private String whyNotBound() {
        return bindings.isEmpty()
                ? "no queue binding"
                : "not bound: " + bindings.get(0).lastReason();
    }

    private String whyNoTarget() {
        String reason = targets.isEmpty() ? "no REST consumer" : targets.get(0).lastReason();
        return reason.isEmpty() ? "no REST consumer is enabled" : reason;
    }

    private void fill() {
        for (int tried = 0; tried < targets.size(); ) {
            Target target = targets.get(Math.floorMod(nextTarget++, targets.size()));
            InetAddress address = target.room();
            if (address == null) {
                tried++;
            } else if (memory.hasRoom(resume) && sendNext(target, address)) {
                tried = 0;
            } else {
                return;
            }
        }
    }

    /** Posts the next message. Returns false if no queue has one. */
    private boolean sendNext(Target target, InetAddress address) {
        for (int tried = 0; tried < bindings.size(); tried++) {
            Binding binding = bindings.get(Math.floorMod(nextBinding++, bindings.size()));
            Delivery taken = binding.take();
            if (taken != null) {
                send(target, address, binding, taken);
                return true;
            }
        }
        return false;
    }

    private void send(Target target, InetAddress address, Binding binding, Delivery taken) {
        if (!present(binding, taken)) {
            binding.receiver().settle(taken.token(), Outcome.RELEASE);
            return;
        }
        long deadline = services.clock().millis() + target.patience().toMillis();
        Post post = new Post(
                target, binding, taken, deadline, List.of(figures, target.figures(), binding.figures()), memory);
        posts.add(post);
        post.begin();
        memory.relieve();
        try {
            post.sent(services.poster()
                    .post(target.request(address, binding.path(), taken), how -> tell(() -> answered(post, how))));
        } catch (RuntimeException | Error fault) {
            LOG.log(System.Logger.Level.ERROR, "message " + taken.msgId() + " can't be posted", fault);
            failed(post, "cannot be converted to an HTTP request: " + fault);
        }
    }

    private boolean present(Binding binding, Delivery taken) {
        try {
            return binding.receiver().present(taken.token());
        } catch (BrokerException refusal) {
            binding.lost(String.valueOf(refusal.getMessage()));
            return false;
        }
    }

    private void answered(Post post, PostOutcome how) {
        if (post.isShed() && !(how instanceof PostOutcome.Taken)) {
            returnUncounted(post);
            return;
        }
        if (how instanceof PostOutcome.Unreached unreached) {
            post.target().unreachable(unreached.reason());
            returnUncounted(post);
            return;
        }
        if (how instanceof PostOutcome.Throttled throttled) {
            post.target().throttled(throttled);
            returnUncounted(post);
            return;
        }
        post.target().reached();
        if (how instanceof PostOutcome.Failed failure) {
            failed(post, failure.reason());
        } else {
            acknowledge(post);
        }
    }

    private void returnUncounted(Post post) {
        post.end();
        post.figures().forEach(PushFigures::unreached);
        posts.remove(post);
        post.settle(Outcome.RELEASE);
    }

    /**
     * Acknowledges a message that the target has accepted. If the broker fails before this is stored, the message is
     * posted again.
     */
    private void acknowledge(Post post) {
        try {
            post.settle(Outcome.ACCEPT)
                    .whenSettled(services.executor(), outcome -> tell(() -> acknowledged(post, outcome)));
        } catch (BrokerException refused) {
            failed(post, "accepted by the target, but not acknowledged: " + refused.getMessage());
        }
    }

    private void acknowledged(Post post, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored) {
            post.end();
            post.figures().forEach(PushFigures::acked);
            posts.remove(post);
        } else {
            failed(post, "accepted by the target, but not acknowledged: " + outcome);
        }
    }

    /**
     * Counts a failed attempt. The queue's settings determine the redelivery delay and when the message is
     * dead-lettered.
     */
    private void failed(Post post, String reason) {
        LOG.log(
                System.Logger.Level.DEBUG,
                "message {0} of {1}: {2}",
                post.delivery().msgId(),
                plan.name().label(),
                reason);
        post.end();
        post.figures().forEach(counts -> counts.failed(reason, services.clock().instant()));
        posts.remove(post);
        post.settle(Outcome.FAIL);
    }
}
