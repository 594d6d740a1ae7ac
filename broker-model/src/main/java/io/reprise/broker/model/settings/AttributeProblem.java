package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import org.jspecify.annotations.Nullable;

/**
 * The reason why an attribute was rejected.
 *
 * @param code INVALID_PARAMETER, or NOT_SUPPORTED for a value that this version does not support
 * @param attribute the JSON name in the request
 * @param value the value in the request
 * @param allowed a description of the valid values
 */
public record AttributeProblem(
        ErrorCode code, String attribute, @Nullable Object value, String allowed) {
    /** Formats the problem as one clause of an error message. */
    public String text() {
        String text = ErrorText.value(attribute, value);
        String quoted = value instanceof String ? "'" + text + "'" : text;
        String reason = code == ErrorCode.NOT_SUPPORTED ? " is not supported in this version" : "";
        return ErrorText.truncate(attribute) + " = " + quoted + reason + "; allowed: " + allowed;
    }
}
