package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.StrictJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.management.ManagementHelper;
import org.jspecify.annotations.Nullable;

/**
 * A message to the management address. Its parameters are read as plain JSON, because Artemis's own reader would deserialize Java objects
 * in them. The accessors throw {@code INVALID_PARAMETER} for a value of another type.
 *
 * @param operation an operation's name. An attribute has that of its getter, which always starts with {@code get} here
 */
record ManagementRequest(String resource, String operation, List<?> parameters) {
    private static final int MAX_BODY_BYTES = 32 * 1024;

    static ManagementRequest of(ICoreMessage message, byte[] body) {
        Object resource = message.getObjectProperty(ManagementHelper.HDR_RESOURCE_NAME);
        Object operation = message.getObjectProperty(ManagementHelper.HDR_OPERATION_NAME);
        Object name = operation == null ? message.getObjectProperty(ManagementHelper.HDR_ATTRIBUTE) : operation;
        if (resource == null || name == null || name.toString().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "A management request needs _AMQ_ResourceName, and _AMQ_OperationName or _AMQ_Attribute");
        }
        String text = name.toString();
        return operation == null
                ? new ManagementRequest(
                        resource.toString(),
                        "get" + Character.toUpperCase(text.charAt(0)) + text.substring(1),
                        List.of())
                : new ManagementRequest(
                        resource.toString(), text.replaceFirst("^is(?=\\p{Upper})", "get"), parameters(body));
    }

    static BrokerException tooLarge() {
        return new BrokerException(
                ErrorCode.MESSAGE_TOO_BIG,
                "A management request must be one uncompressed packet with at most " + MAX_BODY_BYTES
                        + " bytes of parameters");
    }

    /** The body is a flag for null, a length and the characters. */
    private static List<?> parameters(byte[] body) {
        if (body.length > MAX_BODY_BYTES) {
            throw tooLarge();
        }
        int start = 1 + Integer.BYTES;
        if (body.length <= start) {
            return List.of();
        }
        String json = new String(body, start, body.length - start, StandardCharsets.UTF_16LE);
        if (object("{\"parameters\":" + json + "}").get("parameters") instanceof List<?> values) {
            return values;
        }
        throw new BrokerException(ErrorCode.PARSE_ERROR, "The parameters of a management request must be a JSON array");
    }

    static Map<String, @Nullable Object> object(String json) {
        return StrictJson.parseOrEmpty(json.getBytes(UTF_8), "the management request");
    }

    /** Returns the operation with its number of parameters, such as {@code pause/0}. */
    String signature() {
        return operation + "/" + parameters.size();
    }

    boolean isFlag(int index) {
        return index < parameters.size() && parameters.get(index) instanceof Boolean;
    }

    /** Returns false for a parameter that is missing or null. */
    boolean flag(int index) {
        return parameter(index, Boolean.class, false);
    }

    /** Returns an empty text for a parameter that is missing or null. */
    String text(int index) {
        return parameter(index, String.class, "");
    }

    private <T> T parameter(int index, Class<T> type, T missing) {
        Object value = index < parameters.size() ? parameters.get(index) : null;
        if (value != null && !type.isInstance(value)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "parameter " + (index + 1) + " of " + operation,
                    "another type",
                    "a " + type.getSimpleName());
        }
        return value == null ? missing : type.cast(value);
    }

    BrokerException unsupported() {
        return new BrokerException(
                ErrorCode.NOT_SUPPORTED,
                "The management address does not offer '" + operation + "' with " + parameters.size()
                        + " parameters on '" + resource + "'. Use the reprise command or the management API");
    }
}
