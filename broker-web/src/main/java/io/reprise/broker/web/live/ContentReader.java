package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Reads a subject's (topic's) current messages from a short-lived subscription. Blocks the request thread. */
final class ContentReader {
    private static final long TIMEOUT_SECONDS = 30;

    private final LiveSubjects live;
    private final Semaphore ready = new Semaphore(0);

    ContentReader(LiveSubjects live) {
        this.live = live;
    }

    /** Throws VPN_DOWN if the subscription ends or times out before all initial messages have arrived. */
    SubjectContent read(LiveRequest request, SubjectContent content) {
        try (LiveSubscription subscription = live.subscribe(request, ready::release)) {
            while (!drainInitialMessages(subscription, content)) {
                awaitMore(subscription);
            }
        }
        return content;
    }

    /** Adds the available events to the content, and returns whether all initial messages have arrived. */
    private static boolean drainInitialMessages(LiveSubscription subscription, SubjectContent content) {
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            if (event instanceof LiveEvent.Begun) {
                return true;
            }
            if (event instanceof LiveEvent.Recovered recovered) {
                content.recovered(recovered.complete());
            } else if (event instanceof LiveEvent.Received received) {
                content.add(received.type(), received.message());
            }
        }
        return false;
    }

    private void awaitMore(LiveSubscription subscription) {
        if (subscription.isEnded()) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the subject can't be read: " + subscription.endReason());
        }
        try {
            if (!ready.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new BrokerException(
                        ErrorCode.VPN_DOWN, "the subject could not be read within " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new BrokerException(ErrorCode.VPN_DOWN, "the server is stopping", stopping);
        }
    }
}
