package io.reprise.broker.model.error;

import org.jspecify.annotations.Nullable;

/**
 * What the broker throws: an entry of the catalogue and a message that says what failed, on which object, with the actual and the
 * allowed value. Rolls back the transaction of an EJB that lets it out ({@code ejb-jar.xml}).
 */
public class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    public BrokerException(ErrorCode code, String message) {
        super(ErrorText.truncate(String.valueOf(message), ErrorText.MAX_LENGTH));
        this.code = code;
    }

    public BrokerException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(ErrorText.truncate(String.valueOf(message), ErrorText.MAX_LENGTH), cause);
        this.code = code;
    }

    /**
     * Words a refusal in the catalogue's form.
     *
     * @param object what was refused, for instance {@code topic 'a/b'}
     * @param actual its value or the measure that broke the rule
     * @param allowed what would have been accepted
     */
    public static BrokerException refused(ErrorCode code, String object, Object actual, String allowed) {
        return new BrokerException(
                code,
                ErrorText.truncate(object) + ": " + ErrorText.truncate(String.valueOf(actual)) + "; allowed: "
                        + allowed);
    }

    public ErrorCode code() {
        return code;
    }
}
