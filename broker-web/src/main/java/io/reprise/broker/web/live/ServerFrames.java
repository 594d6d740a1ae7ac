package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.request.JsonFields;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the {@code message} and {@code status} frames that are sent to a WebSocket client, in UTF-8. Stateless. */
final class ServerFrames {
    private ServerFrames() {}

    /** Returns the frame for a message or status of a subscription. */
    static byte[] subscriptionFrame(String subscription, StreamFrame frame) {
        Map<String, Object> json = new LinkedHashMap<>();
        boolean message = !frame.data().isEmpty();
        json.put("type", message ? "message" : "status");
        json.put("subscription", subscription);
        if (!message) {
            json.put("status", frame.name());
        }
        if (frame.position() != null) {
            json.put("position", frame.position());
        }
        json.putAll(frame.data());
        return JsonText.writeObject(json);
    }

    /** Returns the reply to a client's frame, with that frame's {@code id}. */
    static byte[] of(JsonFields request, String subject, String status) {
        Map<String, Object> json = statusFields(request);
        json.put("subject", subject);
        json.put("status", status);
        return JsonText.writeObject(json);
    }

    static byte[] published(JsonFields request, ProduceResult result) {
        Map<String, Object> json = statusFields(request);
        json.putAll(result.toJson());
        return JsonText.writeObject(json);
    }

    static byte[] refused(@Nullable JsonFields request, BrokerException refusal) {
        Map<String, Object> json = statusFields(request);
        if (request != null) {
            request.rawValue("subject").ifPresent(subject -> json.put("subject", subject));
        }
        json.put("status", "REFUSED");
        json.put("code", refusal.code().slug());
        json.put("detail", String.valueOf(refusal.getMessage()));
        return JsonText.writeObject(json);
    }

    static byte[] heartbeat() {
        Map<String, Object> json = statusFields(null);
        json.put("status", StreamFrame.ALIVE);
        return JsonText.writeObject(json);
    }

    private static Map<String, Object> statusFields(@Nullable JsonFields request) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("type", "status");
        if (request != null) {
            request.rawValue("id").ifPresent(id -> json.put("id", id));
        }
        return json;
    }
}
