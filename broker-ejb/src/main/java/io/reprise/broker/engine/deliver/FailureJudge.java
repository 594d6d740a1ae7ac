package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.log.AckRef;
import java.util.stream.Stream;

/** Gives each failed delivery its {@link FailureVerdict}. For a bean that can pause, it asks the {@link FlowOutage}. Takes the monitor. */
record FailureJudge(DispatchMonitor monitor) {
    void markOutage(EngineFlow flow, long msgId, String cause) {
        synchronized (monitor) {
            Stream.concat(
                            Stream.ofNullable(monitor.messages().claims().deliveryOf(msgId)),
                            monitor.voided().unsettled().stream())
                    .filter(delivery ->
                            delivery.msgId() == msgId && delivery.session().flow() == flow)
                    .forEach(delivery -> delivery.markOutage(cause));
        }
    }

    /** Decides what a failed delivery costs. A second call does nothing, and a rejection says nothing about an outage. */
    void judge(EngineDelivery delivery) {
        EngineFlow flow = delivery.session().flow();
        FlowOutage outage = flow.outage();
        if (delivery.isRejectedByBean()) {
            keepRejection(delivery);
        } else if (outage != null && !delivery.endsInRejection()) {
            monitor.change(() -> {
                if (!delivery.isJudged() && monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                    delivery.verdict(outage.judge(delivery));
                } else if (!delivery.isJudged()
                        && delivery.isVoided()
                        && (flow.isPaused() || !delivery.outage().isEmpty())) {
                    delivery.verdict(FailureVerdict.UNCOUNTED);
                    monitor.withdrawVoided(delivery);
                }
            });
        } else if (outage == null && !delivery.outage().isEmpty()) {
            // The flow was closed before its first outage could enable probes.
            delivery.verdict(FailureVerdict.UNCOUNTED);
        }
    }

    private void keepRejection(EngineDelivery delivery) {
        synchronized (monitor) {
            if (monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                monitor.messages().rejectAtNextClaim(delivery.msgId());
                // A restart forgets the rejection, and a delivery limit would then delete a message that was kept.
                delivery.verdict(
                        delivery.isKeptAfterRejection()
                                ? FailureVerdict.UNCOUNTED
                                : FailureVerdict.COUNTED_WITHOUT_DELAY);
            }
        }
    }

    FailureVerdict judgeRollback(AckRef ack) {
        EngineDelivery delivery;
        synchronized (monitor) {
            delivery = monitor.isCurrent(ack) ? monitor.messages().claims().deliveryOf(ack.msgId()) : null;
        }
        if (delivery == null) {
            return FailureVerdict.COUNTED;
        }
        judge(delivery);
        return delivery.verdict();
    }
}
