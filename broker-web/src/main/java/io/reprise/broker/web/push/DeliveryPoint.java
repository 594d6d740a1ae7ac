package io.reprise.broker.web.push;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.FailureLog;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.management.PushCounters;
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

    private final DeliveryPointConfig config;
    private final PushServices services;
    private final BrokerSpi broker;
    private final PushCounters counters;
    private final FailureLog failures;
    private final List<WebhookTarget> targets;
    private final List<Binding> bindings;
    private final List<InFlightPost> posts = new ArrayList<>();
    private final SerialWork work;
    private final Runnable resume;
    private volatile MemoryAccount memory;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private int nextTarget;
    private int nextBinding;
    private boolean stopping;
    private String lastDownReason = "";
    private volatile boolean ended;

    DeliveryPoint(DeliveryPointConfig config, BrokerSpi broker, PushServices services) {
        this.config = config;
        this.broker = broker;
        this.services = services;
        this.counters = services.counterRegistry().countersFor(config.vpn(), config.name());
        this.failures = new FailureLog(
                line -> LOG.log(
                        System.Logger.Level.WARNING, config.name().label() + " of VPN '" + config.vpn() + "': " + line),
                services.clock());
        this.targets = config.consumers().stream()
                .map(view -> new WebhookTarget(config.vpn(), view, services))
                .toList();
        this.bindings = config.bindings().stream()
                .map(view -> new Binding(config.vpn(), view, clientName(), services))
                .toList();
        this.work = new SerialWork(services.executor(), this::step);
        this.resume = work::signal;
        this.memory = openAccount(broker);
    }

    private MemoryAccount openAccount(BrokerSpi broker) {
        return MemoryBudget.of(broker).open(MemoryUse.UNSETTLED, reason -> submit(this::freeMemory));
    }

    /** Aborts all requests to free memory, and opens a new memory account. No delivery attempt is counted. */
    private void freeMemory() {
        posts.forEach(InFlightPost::abortForMemory);
        memory = openAccount(broker);
    }

    DeliveryPointConfig config() {
        return config;
    }

    private String clientName() {
        return "#rdp/" + config.name().name();
    }

    private ClientIdentity identity() {
        return new ClientIdentity(clientName(), ClientIdentity.IN_SERVER, true);
    }

    /** Returns whether the delivery point has stopped and has no requests in flight. */
    boolean hasEnded() {
        return ended;
    }

    /** Queues a task for the serial executor. Does not block. */
    private void submit(Runnable task) {
        synchronized (tasks) {
            tasks.add(task);
        }
        work.signal();
    }

    private @Nullable Runnable pollTask() {
        synchronized (tasks) {
            return tasks.poll();
        }
    }

    /** Triggers the periodic check of timeouts, bindings and targets. Does not block. */
    void tick() {
        submit(this::runPeriodicChecks);
    }

    /** Stops taking messages, and ends the delivery point once those in flight are settled. Does not block. */
    void stopGracefully() {
        submit(() -> {
            stopping = true;
            bindings.forEach(Binding::close);
        });
    }

    /** Stops immediately. Messages in flight return to their queues, and their attempts are counted. */
    void stop() {
        ended = true;
        memory.close();
        bindings.forEach(Binding::terminate);
    }

    private void step() {
        try {
            for (Runnable next = pollTask(); next != null && !ended; next = pollTask()) {
                next.run();
            }
            if (stopping && posts.isEmpty()) {
                end();
            } else if (!stopping && !ended) {
                sendWhileCapacity();
                updateStatus();
            }
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, config.name().label() + " of VPN '" + config.vpn() + "' failed", fault);
        }
    }

    private void end() {
        stop();
        targets.forEach(WebhookTarget::deactivate);
        counters.markDisabled();
    }

    private void runPeriodicChecks() {
        long now = services.clock().millis();
        posts.stream().filter(post -> post.deadlineMillis() <= now).forEach(InFlightPost::abort);
        if (!stopping) {
            bindings.forEach(binding -> binding.bind(broker, Caller.client(config.vpn(), identity()), this::submit));
            targets.forEach(WebhookTarget::refreshStatus);
        }
        if (ended) {
            bindings.forEach(Binding::terminate); // another thread may have called stop() during the binding
        }
    }

    private void updateStatus() {
        boolean anyBound = bindings.stream().anyMatch(Binding::isBound);
        boolean anyTargetUp = targets.stream().anyMatch(WebhookTarget::isUp);
        String downReason = anyBound && anyTargetUp ? "" : anyTargetUp ? notBoundReason() : noTargetReason();
        if (downReason.isEmpty()) {
            counters.markUp();
        } else if (!downReason.equals(lastDownReason)) {
            counters.markDown(downReason, services.clock().instant());
        }
        lastDownReason = downReason;
        String outage = anyTargetUp ? "" : noTargetReason();
        bindings.forEach(binding -> binding.reportOutage(outage));
    }

    private String notBoundReason() {
        return bindings.isEmpty()
                ? "no queue binding"
                : "not bound: " + bindings.get(0).lastReason();
    }

    private String noTargetReason() {
        String reason = targets.isEmpty() ? "no REST consumer" : targets.get(0).lastReason();
        return reason.isEmpty() ? "no REST consumer is enabled" : reason;
    }

    private void sendWhileCapacity() {
        for (int tried = 0; tried < targets.size(); ) {
            WebhookTarget target = targets.get(Math.floorMod(nextTarget++, targets.size()));
            InetAddress address = target.addressIfAvailable();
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
    private boolean sendNext(WebhookTarget target, InetAddress address) {
        for (int tried = 0; tried < bindings.size(); tried++) {
            Binding binding = bindings.get(Math.floorMod(nextBinding++, bindings.size()));
            Delivery delivery = binding.take();
            if (delivery != null) {
                send(target, address, binding, delivery);
                return true;
            }
        }
        return false;
    }

    private void send(WebhookTarget target, InetAddress address, Binding binding, Delivery delivery) {
        if (!present(binding, delivery)) {
            binding.receiver().settle(delivery.token(), Outcome.RELEASE);
            return;
        }
        long deadline = services.clock().millis() + target.requestTimeout().toMillis();
        InFlightPost post = new InFlightPost(
                target, binding, delivery, deadline, List.of(counters, target.counters(), binding.counters()), memory);
        posts.add(post);
        post.begin();
        try {
            PostRequest request = target.request(address, binding, delivery);
            post.charge(request);
            memory.relieve();
            post.setAbortAction(services.poster().post(request, outcome -> submit(() -> onResponse(post, outcome))));
        } catch (RuntimeException | Error fault) {
            LOG.log(
                    RepeatedFailures.level(System.Logger.Level.ERROR, fault),
                    "message " + delivery.msgId() + " can't be posted",
                    fault);
            fail(post, "cannot be converted to an HTTP request: " + fault);
        }
    }

    private boolean present(Binding binding, Delivery delivery) {
        try {
            return binding.receiver().present(delivery.token());
        } catch (BrokerException e) {
            binding.markUnbound(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void onResponse(InFlightPost post, PostOutcome outcome) {
        if (post.isAbortedForMemory() && !(outcome instanceof PostOutcome.Accepted)) {
            returnUncounted(post);
            return;
        }
        if (outcome instanceof PostOutcome.Unreachable unreached) {
            post.target().markUnreachable(unreached.reason());
            returnUncounted(post);
            return;
        }
        if (outcome instanceof PostOutcome.Throttled throttled) {
            post.target().markThrottled(throttled);
            returnUncounted(post);
            return;
        }
        post.target().markReachable();
        if (outcome instanceof PostOutcome.Failed failure) {
            fail(post, failure);
        } else {
            acknowledge(post);
        }
    }

    private void returnUncounted(InFlightPost post) {
        post.end();
        post.counters().forEach(PushCounters::recordUnreachable);
        posts.remove(post);
        post.settle(Outcome.RELEASE);
    }

    /** Acknowledges an accepted message. If the broker fails before this is stored, it is posted again. */
    private void acknowledge(InFlightPost post) {
        try {
            post.settle(Outcome.ACCEPT)
                    .whenSettled(services.executor(), outcome -> submit(() -> onAcknowledged(post, outcome)));
        } catch (BrokerException e) {
            fail(post, "accepted by the target, but not acknowledged: " + e.getMessage());
        }
    }

    private void onAcknowledged(InFlightPost post, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored) {
            post.end();
            post.counters().forEach(PushCounters::recordAcked);
            posts.remove(post);
        } else {
            fail(post, "accepted by the target, but not acknowledged: " + outcome);
        }
    }

    private void fail(InFlightPost post, String reason) {
        fail(post, new PostOutcome.Failed(reason));
    }

    /** Counts a failed attempt. The queue's settings determine the redelivery delay and dead-lettering. */
    private void fail(InFlightPost post, PostOutcome.Failed failure) {
        String reason = failure.reason();
        post.delivery().recordFailure(DeliveryFailure.ofWebhook(reason, failure.status(), failure.response()));
        failures.failed(reason, post.delivery().msgId(), post.delivery().deliveryCount(), reason);
        post.end();
        post.counters()
                .forEach(counts -> counts.recordFailed(
                        reason, failure.status(), services.clock().instant()));
        posts.remove(post);
        post.settle(Outcome.FAIL);
    }
}
