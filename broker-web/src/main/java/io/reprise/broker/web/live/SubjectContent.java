package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.web.undertow.ResponseMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the messages for a response about one subject (topic). Not thread-safe. */
final class SubjectContent {
    /** The response is built in memory. A longer history must be read through a stream. */
    static final int MAX_BYTES = 64 << 20;

    private final List<Map<String, Object>> messages = new ArrayList<>();
    private final ResponseMemory memory;
    private @Nullable StartStatus status;
    private long bytes;

    SubjectContent(ResponseMemory memory) {
        this.memory = memory;
    }

    /** Throws MESSAGE_TOO_BIG if the response would exceed {@link #MAX_BYTES}. */
    void add(LiveMessageType type, LiveMessage message) {
        bytes += message.message().body().length;
        if (bytes > MAX_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "the messages of one response",
                    "more than " + MAX_BYTES + " bytes",
                    "fewer (history=), or a stream (/rest/subscribe)");
        }
        // Count the body twice: the frame holds one copy, and the JSON text another.
        memory.chargeMessages(2L * message.message().body().length);
        messages.add(MessageFrame.of(type, message));
    }

    /** Records whether all messages after the requested position were still available. */
    void recovered(boolean complete) {
        status = StartStatus.of(complete);
    }

    Map<String, Object> toJson(String subject) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", subject);
        json.put("messages", messages);
        if (status != null) {
            json.put("status", status.name());
        }
        return json;
    }
}
