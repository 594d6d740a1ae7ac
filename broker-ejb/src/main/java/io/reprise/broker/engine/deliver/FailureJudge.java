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
                    .forEach(delivery -> delivery.result().markOutage(cause));
        }
    }

    /** Decides what a failed delivery costs. A second call does nothing, and a rejection says nothing about an outage. */
    void judge(EngineDelivery delivery) {
        EngineFlow flow = delivery.session().flow();
        FlowOutage outage = flow.outage();
        if (delivery.result().isRejectedByBean()) {
            keepRejection(delivery);
        } else if (outage != null && !delivery.result().endsInRejection()) {
            monitor.change(() -> {
                if (!delivery.result().isJudged()
                        && monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                    delivery.result().verdict(outage.judge(delivery));
                } else if (!delivery.result().isJudged()
                        && delivery.isVoided()
                        && (flow.isPaused() || !delivery.result().outage().isEmpty())) {
                    delivery.result().verdict(FailureVerdict.UNCOUNTED);
                    monitor.withdrawVoided(delivery);
                }
            });
        } else if (outage == null && !delivery.result().outage().isEmpty()) {
            // The flow was closed before its first outage could enable probes.
            delivery.result().verdict(FailureVerdict.UNCOUNTED);
        }
    }

    private void keepRejection(EngineDelivery delivery) {
        synchronized (monitor) {
            if (monitor.messages().claims().deliveryOf(delivery.msgId()) == delivery) {
                monitor.messages().counts().rejectAtNextClaim(delivery.msgId());
                // A restart forgets the rejection, and a delivery limit would then delete a message that was kept.
                delivery.result()
                        .verdict(
                                delivery.result().isKeptAfterRejection()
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
        return delivery.result().verdict();
    }
}
