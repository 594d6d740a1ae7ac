package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.memory.MessageMemory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The messages collected for one response. The attempt of a message that was delivered before must be stored before the client gets it
 * [LOG.md L24]. From the first of those on, messages are therefore presented together at the end. Confined to the receiver's callbacks.
 */
final class ResponseBatch {

    private final List<UnsettledMessage> presented = new ArrayList<>();
    private final List<UnsettledMessage> deferred = new ArrayList<>();
    private long sizeBytes;

    /** Returns false if the client must not get the message. */
    boolean add(Delivery delivery, CreditReceiver receiver, UnsettledMessages unsettled) {
        boolean defers = delivery.redelivered() || delivery.doubted() || !deferred.isEmpty();
        if (!defers && !receiver.present(delivery.token())) {
            return false;
        }
        (defers ? deferred : presented).add(unsettled.add(delivery));
        sizeBytes += MessageMemory.bytes(delivery.message());
        return true;
    }

    /** Releases the messages that the client must not get, also if it throws because their attempts cannot be stored. */
    void presentDeferred(CreditReceiver receiver, UnsettledMessages unsettled) {
        Set<Long> tokens = new HashSet<>();
        try {
            if (!deferred.isEmpty()) {
                receiver.presentAll(deferred.stream()
                                .map(UnsettledMessage::delivery)
                                .toList())
                        .forEach(each -> tokens.add(each.token()));
            }
        } finally {
            for (UnsettledMessage message : deferred) {
                if (tokens.contains(message.delivery().token())) {
                    presented.add(message);
                } else if (unsettled.withdraw(message)) {
                    receiver.settle(message.delivery().token(), Outcome.RELEASE);
                }
            }
            deferred.clear();
        }
    }

    /** Returns the presented messages, and begins the next batch. */
    List<UnsettledMessage> finish() {
        List<UnsettledMessage> messages = List.copyOf(presented);
        presented.clear();
        sizeBytes = 0;
        return messages;
    }

    int size() {
        return presented.size() + deferred.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    long sizeBytes() {
        return sizeBytes;
    }
}
