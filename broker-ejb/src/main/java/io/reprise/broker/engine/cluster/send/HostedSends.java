package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs another node's sends and XA steps on the node that owns the VPN. Requests with messages start in order on a worker, because they may
 * wait for a large body to be stored or for room in the commit queue. Requests without messages never wait behind them [LOG.md L5].
 */
final class HostedSends implements LinkHandler {
    private final SendService service;
    private final Link link;
    private final OwnedEpoch epoch;
    private final Queue<OrderedRequest> ordered = new ConcurrentLinkedQueue<>();
    private final SerialWork work;

    /** The slots that are leased over this link, by their ids. */
    private final Map<Long, SlotLease.Id> leases = new ConcurrentHashMap<>();

    private record ReceivedRequest(SendRequest request, List<Long> handles, Reply reply, long arrivedNanos) {}

    /** @param whenStarted the result of {@link VpnSpi#expect} */
    private record OrderedRequest(ReceivedRequest received, Runnable whenStarted) {}

    HostedSends(SendService service, Link link, OwnedEpoch epoch) {
        this.service = service;
        this.link = link;
        this.epoch = epoch;
        this.work = new SerialWork(link.workers(), this::startOrdered);
    }

    @Override
    public void requested(WireReader frame, Reply reply) {
        List<Long> handles = new ArrayList<>(1);
        SendRequest request = SendRequest.read(frame, link, handle -> {
            handles.add(handle);
            return delivery(handle);
        });
        ReceivedRequest received = new ReceivedRequest(request, handles, reply, System.nanoTime());
        if (request.unit().publishes().isEmpty()) {
            start(received);
        } else {
            ordered.add(new OrderedRequest(received, expect(request)));
            work.signal();
        }
    }

    /** A poll of the same client may be the link's next frame. */
    private Runnable expect(SendRequest request) {
        return request.isUnawaitedByClient() && !epoch.isEnding()
                ? connection(request).expect(request.unit())
                : () -> {};
    }

    private VpnSpi connection(SendRequest request) {
        VpnSpi vpn = service.engine().connection(request.caller());
        return request.clientName() == null ? vpn : vpn.named(request.clientName());
    }

    private Delivery delivery(long handle) {
        Delivery delivery = link.handler(LinkedDelivery.Table.class).find(handle);
        if (delivery == null) {
            throw new BrokerException(
                    ErrorCode.DELIVERY_LOST, "Nothing was committed: a message has gone back to its endpoint");
        }
        return delivery;
    }

    private void startOrdered() {
        for (OrderedRequest next = ordered.poll(); next != null; next = ordered.poll()) {
            try {
                startIfInTime(next.received());
            } finally {
                next.whenStarted().run();
            }
        }
    }

    private void startIfInTime(ReceivedRequest received) {
        if (System.nanoTime() - received.arrivedNanos() < service.timeout().toNanos()) {
            start(received);
        } else {
            answer(
                    received,
                    new Rejected(
                            ErrorCode.BACK_PRESSURE,
                            "not stored: still queued after publishTimeout, "
                                    + service.timeout().toMillis() + " ms"));
        }
    }

    private void start(ReceivedRequest received) {
        if (received.request().step().blocks()) {
            link.workers().execute(() -> run(received));
        } else {
            run(received);
        }
    }

    private void run(ReceivedRequest received) {
        SendRequest request = received.request();
        try {
            if (epoch.isEnding() || !link.isOpen()) {
                throw new NotExecutedException("The link to the owner of VPN '" + link.vpnName() + "' is ending");
            }
            PendingOutcome pending = request.run(connection(request));
            if (request.slot() != null) {
                trackLease(request.slot());
            }
            pending.whenSettled(Runnable::run, outcome -> answer(received, outcome));
        } catch (RuntimeException e) {
            received.reply().fail(e);
        }
    }

    private void trackLease(SlotExchange slot) {
        SlotLease.Id completed = slot.completed();
        SlotLease granted = slot.granted();
        if (completed != null) {
            leases.remove(completed.slot(), completed);
        } else if (granted != null) {
            leases.put(granted.id().slot(), granted.id());
            if (!link.isOpen()) {
                completeLeases();
            }
        }
    }

    @Override
    public void ended(String reason) {
        completeLeases();
    }

    /** Has the link's slots fenced at once, so that their messages do not wait for the leases to expire [LOG.md L35]. */
    private void completeLeases() {
        if (!leases.isEmpty() && !epoch.isEnding()) {
            VpnSpi vpn = service.engine().connection(Caller.management(link.vpnName()));
            leases.values().forEach(lease -> vpn.completeSlot(lease, true));
        }
    }

    /** Usually runs on the VPN's commit thread, so it only queues the answer. */
    private void answer(ReceivedRequest received, CommitOutcome outcome) {
        try {
            boolean mayRollBack = received.request().step() != Step.COMMIT;
            received.handles()
                    .forEach(handle ->
                            link.handler(LinkedDelivery.Table.class).acknowledged(handle, outcome, mayRollBack));
            if (outcome instanceof Rejected rejected
                    && NotExecutedException.isDeparture(rejected.code())
                    && epoch.isEnding()) {
                received.reply().fail(new NotExecutedException(rejected.text()));
            } else {
                received.reply().answer(received.request().encodeAnswer(outcome));
            }
        } catch (RuntimeException e) {
            received.reply().fail(new IllegalStateException("Cannot report " + outcome, e));
        }
    }
}
