package io.reprise.broker.ra.environment;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Locale;

/** A system property of the adapter that is true or false. */
public record BooleanProperty(String name, boolean defaultValue) {
    /** Returns the current value, or throws a {@link BrokerException} if it is invalid. */
    public boolean read() {
        String value = System.getProperty(name, String.valueOf(defaultValue));
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default ->
                throw new BrokerException(
                        ErrorCode.INVALID_PARAMETER, name + " = '" + value + "'; allowed: true, false");
        };
    }
}
