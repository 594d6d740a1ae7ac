package io.reprise.broker.web.management.message;

import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up the twins of a queue's dead letters, at most once for a request. Not thread-safe. */
final class Twins {
    static final String ATTRIBUTE = "twinMsgId";

    private final EndpointMessages messages;
    private @Nullable Map<Long, Long> byMsgId;

    Twins(EndpointMessages messages) {
        this.messages = messages;
    }

    /** Returns the id of the message's oldest twin, or 0. */
    long of(MessageView message) {
        if (message.deadLetter().isEmpty()) {
            return 0;
        }
        if (byMsgId == null) {
            byMsgId = messages.deadLetterTwins();
        }
        return byMsgId.getOrDefault(message.msgId(), 0L);
    }
}
