package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.state.VpnState;
import java.util.HashSet;
import java.util.Set;

/** Keeps an endpoint's sessions from taking messages while a restore point is taken, and counts what they still have to finish [LOG.md L39]. Thread-safe. */
public final class RestorePointGate {
    private final DispatchMonitor monitor;
    private volatile int pauses;

    RestorePointGate(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    public long endpointId() {
        return monitor.config().id();
    }

    /** Each call needs one call of {@link #open}. */
    public void close() {
        synchronized (monitor) {
            pauses++;
        }
    }

    public void open() {
        synchronized (monitor) {
            pauses--;
        }
        monitor.changeAndWakeAll(() -> {});
    }

    public boolean isClosed() {
        return pauses > 0;
    }

    /** Counts the deliveries that are in flight, in a prepared branch or a slot, or in a bean's unfinished commit. Committer thread only. */
    public long openDeliveries(VpnDispatch dispatch, VpnState vpn) {
        Set<Long> open = new HashSet<>();
        dispatch.inDoubtAcks(endpointId(), vpn).all().forEach(ack -> open.add(ack.msgId()));
        synchronized (monitor) {
            open.addAll(monitor.messages().claims().ids());
            monitor.voided().unsettled().forEach(delivery -> open.add(delivery.msgId()));
            monitor.flows().all().stream()
                    .flatMap(flow -> flow.sessions().stream())
                    .forEach(session -> session.beanCommit().unfinishedMsgId().ifPresent(open::add));
        }
        return open.size();
    }
}
