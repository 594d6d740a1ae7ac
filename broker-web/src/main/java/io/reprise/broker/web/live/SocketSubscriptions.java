package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The subscriptions of a WebSocket client, which are polled round-robin. Guarded by its connection. */
final class SocketSubscriptions {
    private final Deque<SocketSubscription> subscriptions = new ArrayDeque<>();

    /** Throws if the subject has the other kind of subscription, whose events the client would misread. */
    boolean has(String subject, boolean isMirror) {
        for (SocketSubscription subscription : subscriptions) {
            if (subscription.subject().equals(subject)) {
                if (subscription.isMirror() != isMirror) {
                    throw new BrokerException(
                            ErrorCode.INVALID_PARAMETER,
                            "'" + subject + "' is already subscribed with mirror=" + !isMirror + "; unsubscribe first");
                }
                return true;
            }
        }
        return false;
    }

    void requireRoom() {
        if (subscriptions.size() >= StreamQuery.MAX_SUBJECTS) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "subscriptions of one WebSocket",
                    subscriptions.size() + " already",
                    "at most " + StreamQuery.MAX_SUBJECTS);
        }
    }

    void add(SocketSubscription subscription) {
        subscriptions.addLast(subscription);
    }

    void remove(String subject) {
        subscriptions.removeIf(subscription -> {
            boolean matches = subscription.subject().equals(subject);
            if (matches) {
                subscription.lifecycle().close();
            }
            return matches;
        });
    }

    void closeAll() {
        subscriptions.forEach(subscription -> subscription.lifecycle().close());
        subscriptions.clear();
    }

    byte @Nullable [] next() {
        for (int remaining = subscriptions.size(); remaining > 0; remaining--) {
            SocketSubscription first = subscriptions.removeFirst();
            subscriptions.addLast(first);
            byte[] frame = first.next();
            if (frame != null) {
                return frame;
            }
        }
        return null;
    }

    /** Returns why the broker ended a subscription that is fully read, or an empty string if there is none. */
    String endReason() {
        for (SocketSubscription subscription : subscriptions) {
            if (subscription.lifecycle().isEnded()
                    && !subscription.lifecycle().endReason().isEmpty()) {
                return subscription.lifecycle().endReason();
            }
        }
        return "";
    }
}
