package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.LargeBody;
import java.util.function.Consumer;

/** The ways of returning a delivery to its endpoint that only AMQP and MQTT consumers need. Thread-safe. */
record RemoteReturns(DispatchMonitor monitor, OfferTimer timer) {
    private static final int DELAYED_FROM_RELEASE = 3;
    private static final long RELEASE_DELAY_MILLIS = 1_000;

    /** Takes back a delivery that was unsettled when its connection ended, and offers it again once the loss is stored. */
    void returnDoubted(EngineDelivery delivery, boolean strike, boolean probe) {
        if (!delivery.isPresented()) {
            return;
        }
        int strikes = delivery.strikes() + (strike ? 1 : 0);
        synchronized (monitor) {
            if (monitor.messages().claims().isClaimedBy(delivery)) {
                monitor.messages().remoteHistory().markDoubted(delivery.msgId(), strikes);
            }
        }
        delivery.connectionLost(strikes);
        boolean counts = strike
                && probe
                && delivery.strikes() > 0
                && monitor.config().settings().countLostDeliveries();
        if (counts) {
            delivery.fail();
        } else {
            delivery.release();
        }
    }

    void markSuspect(EngineDelivery delivery) {
        synchronized (monitor) {
            if (monitor.messages().claims().isClaimedBy(delivery)) {
                monitor.messages().remoteHistory().markSuspect(delivery.msgId());
            }
        }
    }

    void annotate(EngineDelivery delivery, byte[] annotations) {
        synchronized (monitor) {
            if (monitor.messages().claims().isClaimedBy(delivery)) {
                monitor.messages().remoteHistory().annotations().put(delivery.msgId(), annotations);
            }
        }
    }

    /** Releases a delivery. Repeated releases are delayed, because a consumer with credit would otherwise spin. */
    void releaseWithBackoff(EngineDelivery delivery) {
        release(delivery, messages -> {
            if (messages.remoteHistory().released(delivery) >= DELAYED_FROM_RELEASE) {
                messages.delay(delivery.msgId(), monitor.context().clock().millis() + RELEASE_DELAY_MILLIS);
                messages.blockedKeys().block(delivery.msgId());
            }
        });
        timer.schedule();
    }

    /**
     * Stops offering a message to this consumer. On a partitioned queue no other consumer may take it, so there the
     * message stays in flight until its session closes.
     */
    void withhold(EngineDelivery delivery) {
        synchronized (monitor) {
            if (delivery.ref().sizeBytes() > LargeBody.MAX_WHOLE_BYTES
                    && monitor.messages().claims().isClaimedBy(delivery)) {
                monitor.messages().remoteHistory().markOversized(delivery.msgId());
            }
        }
        long expirationMillis = delivery.expirationMillis();
        if (expirationMillis != 0
                && expirationMillis <= monitor.context().clock().millis()) {
            delivery.release();
        } else if (monitor.config().settings().partitionCount() == 0) {
            release(delivery, messages -> {
                messages.remoteHistory().withhold(delivery.session(), delivery.msgId());
                delivery.session().flow().beginScanning(messages);
            });
        }
    }

    private void release(EngineDelivery delivery, Consumer<MessageStateTable> afterwards) {
        if (delivery.beginReleasing()) {
            monitor.change(() -> {
                MessageStateTable messages = monitor.messages();
                if (messages.claims().isClaimedBy(delivery)) {
                    messages.release(delivery.session(), delivery.msgId());
                    afterwards.accept(messages);
                }
            });
        }
    }
}
