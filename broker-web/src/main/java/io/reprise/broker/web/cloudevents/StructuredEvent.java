package io.reprise.broker.web.cloudevents;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.Utf8Text;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.web.json.EmbeddedJson;
import io.reprise.broker.web.request.PayloadType;
import io.reprise.broker.web.request.Problems;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A CloudEvent in structured mode, where one JSON object holds the attributes and the data [CloudEvents JSON format
 * 1.0.2]. Immutable.
 *
 * @param event the attributes
 * @param dataType the type of the data; {@code application/json} if the event has data but names no type
 * @param data the data, which becomes the message's body; empty if there is none
 */
public record StructuredEvent(CloudEvent event, PayloadType dataType, byte[] data) {
    private static final String DATA = "data";
    private static final String DATA_BASE64 = "data_base64";
    private static final String JSON = "application/json";

    /** Adds validation errors to {@code problems}. */
    public static StructuredEvent read(JsonObject json, Problems problems) {
        CloudEventBuilder event = new CloudEventBuilder(name -> "attribute " + name, problems);
        json.forEach((name, value) -> readMember(name, value, event));
        JsonValue data = json.get(DATA);
        JsonValue base64 = json.get(DATA_BASE64);
        if (data != null && base64 != null) {
            problems.addInvalid(DATA + " and " + DATA_BASE64, "both", "one of the two");
        }
        String declaredType = json.get(CloudEvent.CONTENT_TYPE) instanceof JsonString text ? text.getString() : null;
        boolean hasData = data != null || base64 != null;
        PayloadType type = PayloadType.of(
                event.label(CloudEvent.CONTENT_TYPE), declaredType == null && hasData ? JSON : declaredType, problems);
        return new StructuredEvent(
                event.build(), base64 == null ? type.inUtf8() : type, data(data, base64, type, problems));
    }

    private static void readMember(String name, JsonValue value, CloudEventBuilder event) {
        if (name.equals(DATA) || name.equals(DATA_BASE64) || value.getValueType() == JsonValue.ValueType.NULL) {
            return; // A null value means that the attribute is absent.
        }
        if (name.equals(CloudEvent.CONTENT_TYPE)) {
            if (!(value instanceof JsonString)) {
                event.problems().addInvalid(event.label(name), value.toString(), "a media type as text");
            }
            return;
        }
        String text = text(value);
        if (text == null) {
            event.problems().addInvalid(event.label(name), value.toString(), "a string, a boolean or a 32-bit integer");
        } else {
            event.add(name, text);
        }
    }

    /** Returns the canonical text of an attribute value, or null if the value has an invalid type [§2.2]. */
    private static @Nullable String text(JsonValue value) {
        return switch (value.getValueType()) {
            case STRING -> ((JsonString) value).getString();
            case TRUE, FALSE -> value.toString();
            case NUMBER -> integerText((JsonNumber) value);
            default -> null;
        };
    }

    private static @Nullable String integerText(JsonNumber number) {
        try {
            return Integer.toString(number.bigDecimalValue().intValueExact());
        } catch (ArithmeticException notAnInteger) {
            return null;
        }
    }

    private static byte[] data(
            @Nullable JsonValue data, @Nullable JsonValue base64, PayloadType type, Problems problems) {
        if (base64 instanceof JsonString text) {
            try {
                return Base64.getDecoder().decode(text.getString());
            } catch (IllegalArgumentException malformed) {
                problems.addInvalid(DATA_BASE64, String.valueOf(malformed.getMessage()), "Base64");
            }
        } else if (base64 != null) {
            problems.addInvalid(DATA_BASE64, base64.toString(), "Base64 as text");
        } else if (data instanceof JsonString text && !type.isJson()) {
            return Utf8Text.encode(MessageText.toWellFormed(text.getString()));
        } else if (data != null && type.isJson()) {
            return MessageText.encodeJson(data.toString());
        } else if (data != null) {
            problems.addInvalid(DATA, data.toString(), "text where datacontenttype is " + type.contentType());
        }
        return new byte[0];
    }

    public void applyTo(MessageBuilder message) {
        event.applyTo(message);
        dataType.putInto(message, data);
    }

    /**
     * Converts a message to a structured-mode event. Binary data is written as Base64, and so is text that has a JSON
     * content type but is not valid JSON.
     */
    public static Map<String, Object> write(CloudEvent event, Message message) {
        Map<String, Object> json = new LinkedHashMap<>(event.attributes());
        boolean text = message.bodyKind() == BodyKind.TEXT;
        String declaredType = message.contentType();
        if (message.body().length > 0 || declaredType != null) {
            json.put(
                    CloudEvent.CONTENT_TYPE,
                    declaredType != null ? declaredType : text ? "text/plain" : "application/octet-stream");
        }
        if (message.body().length > 0) {
            Optional<Object> data = text ? textData(message) : Optional.empty();
            data.ifPresentOrElse(
                    value -> json.put(DATA, value),
                    () -> json.put(DATA_BASE64, Base64.getEncoder().encodeToString(message.body())));
        }
        return json;
    }

    private static Optional<Object> textData(Message message) {
        return PayloadType.of("contentType", message.contentType(), new Problems())
                        .isJson()
                ? EmbeddedJson.of(WellFormedMessages.of(message).body()).map(Object.class::cast)
                : Optional.of(new String(message.body(), StandardCharsets.UTF_8));
    }
}
