package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a publish. {@code subject} is the topic as the client wrote it, {@code closure} the message's
 * correlation tag, and {@code refusal} null if the status is OK. Immutable.
 */
record ProduceResult(
        String subject,
        String closure,
        ProduceStatus status,
        @Nullable BrokerException refusal) {

    static ProduceResult ok(String subject, String closure) {
        return new ProduceResult(subject, closure, ProduceStatus.OK, null);
    }

    /** Returns the result for a rejected message, or throws {@code refusal} if the whole request is invalid. */
    static ProduceResult refused(String subject, String closure, BrokerException refusal) {
        return new ProduceResult(subject, closure, ProduceStatus.of(refusal), refusal);
    }

    static ProduceResult denied(String subject, String closure) {
        return refused(
                subject, closure, new BrokerException(ErrorCode.ACCESS_DENIED, "the user lacks the required role"));
    }

    /** Returns whether the message can be sent again without creating a duplicate. */
    boolean retryable() {
        return refusal != null && refusal.code().retryable();
    }

    Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", subject);
        json.put("closure", closure);
        json.put("status", status.name());
        if (refusal != null) {
            json.put("code", refusal.code().slug());
            json.put("detail", String.valueOf(refusal.getMessage()));
        }
        return json;
    }
}
