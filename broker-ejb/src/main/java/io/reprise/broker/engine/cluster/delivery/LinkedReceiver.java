package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.memory.MemoryAccount;
import io.reprise.broker.model.memory.MemoryUse;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.work.SerialWork;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The receiver of an AMQP link or MQTT session. The owner applies the rules for remote redelivery; no method here blocks. */
final class LinkedReceiver extends LinkedConsumer implements RemoteReceiver {
    private final RoutedConnection connection;
    private final DeliveryHandler handler;
    private final SerialWork work;

    /** The inbox counts as a cache, because the owner can take its messages back and send them again. */
    private final MemoryAccount memory;

    private final AtomicBoolean ended = new AtomicBoolean();
    private int credit;
    private boolean draining;

    /** Whether the owner has yet to learn of new credit, or of taken deliveries, which free its window. */
    private boolean grantDue;

    LinkedReceiver(RoutedConnection connection, LinkedFlow flow, Executor executor, DeliveryHandler handler) {
        super(flow);
        this.connection = connection;
        this.handler = handler;
        work = new SerialWork(
                executor, this::run, () -> end(new FlowEnd(ErrorCode.VPN_DOWN, "the server is stopping")));
        memory = owner.link().memory().open(MemoryUse.CACHE, reason -> dropInbox());
    }

    @Override
    void inboxResized(long bytes) {
        memory.set(bytes);
    }

    /** The credit is granted again when the consumer's executor next runs, which a stalled connection delays. */
    private void dropInbox() {
        synchronized (this) {
            if (!hasArrival()) {
                return;
            }
            revoke();
            grantDue = true;
        }
        work.signal();
    }

    @Override
    public synchronized int credit() {
        return credit;
    }

    @Override
    public synchronized void addCredit(int messages) {
        if (messages < 0) {
            throw new IllegalArgumentException("Credit must not be negative: " + messages);
        }
        credit = (int) Math.min(Integer.MAX_VALUE, (long) credit + messages);
        sendCredit();
    }

    @Override
    public synchronized void requestOne() {
        if (credit > 1) {
            revoke();
        }
        credit = 1;
        sendCredit();
    }

    private void sendCredit() {
        grantDue = false;
        if (credit > 0) {
            grant(credit, draining, false);
        }
    }

    @Override
    public int revokeCredit() {
        int unused;
        boolean completesDrain;
        synchronized (this) {
            unused = clearCredit();
            completesDrain = draining;
        }
        if (completesDrain) {
            work.signal();
        }
        return unused;
    }

    private int clearCredit() {
        int unused = credit;
        credit = 0;
        revoke();
        return unused;
    }

    @Override
    public void drain() {
        synchronized (this) {
            draining = true;
            sendCredit();
        }
        work.signal();
    }

    @Override
    public boolean present(long token) {
        return unsettled(token) != null;
    }

    @Override
    public PendingOutcome settle(long token, Outcome outcome) {
        return switch (outcome) {
            case ACCEPT -> {
                Delivery delivery = unsettled(token);
                yield delivery == null
                        ? PendingOutcome.done()
                        : connection.vpn().submit(WorkUnit.acknowledging(delivery));
            }
            case RELEASE -> returnToOwner(token, Command.RELEASE);
            case FAIL -> returnToOwner(token, Command.FAIL);
            case REJECT -> returnToOwner(token, Command.REJECT);
        };
    }

    @Override
    public @Nullable Delivery enlist(long token) {
        return report(Command.ENLIST, token);
    }

    @Override
    public void exempt(long token) {
        report(Command.EXEMPT, token);
    }

    @Override
    public void withhold(long token) {
        returnToOwner(token, Command.WITHHOLD);
    }

    private @Nullable Delivery report(Command command, long token) {
        DeliveryCopy delivery = unsettled(token);
        if (delivery != null) {
            owner.send(command.to(delivery.handle()));
        }
        return delivery;
    }

    @Override
    public void close() {
        ended.set(true);
        super.close();
        connection.forget(this);
    }

    @Override
    void arrived() {
        work.signal();
        memory.shrinkCaches();
    }

    @Override
    void stopped() {
        memory.close();
        if (!ended.get()) {
            revoke();
            work.signal();
        }
    }

    private void run() {
        for (Runnable callback = nextCallback(); callback != null; callback = nextCallback()) {
            callback.run();
        }
        flow.end().ifPresent(this::end);
    }

    private synchronized @Nullable Runnable nextCallback() {
        if (isOver()) {
            return null;
        }
        if (credit == 0) {
            return draining ? drained() : null;
        }
        Arrival arrival = nextArrival();
        if (arrival == null) {
            if (grantDue) {
                sendCredit();
            }
            return null;
        }
        return switch (arrival.notice()) {
            case DELIVERY -> {
                Delivery delivery = accept(arrival);
                credit -= credit == Integer.MAX_VALUE ? 0 : 1;
                grantDue = true;
                yield () -> deliver(delivery);
            }
            case DRAINED -> drained();
            case IDLE -> handler::onIdle;
            default -> () -> handler.onError(arrival.failure());
        };
    }

    private Runnable drained() {
        draining = false;
        int unused = clearCredit();
        return () -> handler.onDrained(unused);
    }

    private void deliver(Delivery delivery) {
        try {
            handler.onDelivery(delivery);
        } catch (RuntimeException e) {
            synchronized (this) {
                credit = Math.max(1, clearCredit());
                returnToOwner(delivery.token(), Command.FAIL);
                grantDue = false;
            }
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> addCredit(0));
            handler.onError(e);
        }
    }

    private void end(FlowEnd cause) {
        if (ended.compareAndSet(false, true)) {
            handler.onEnd(cause);
        }
    }
}
