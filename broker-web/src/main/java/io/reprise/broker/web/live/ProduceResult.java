package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a publish on a subject. Immutable.
 *
 * @param subject the subject as the client wrote it
 * @param closure the message's closure, which correlates it with this response
 * @param refusal the error, or null if the status is OK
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
