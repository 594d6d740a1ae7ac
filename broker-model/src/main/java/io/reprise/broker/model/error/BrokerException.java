package io.reprise.broker.model.error;

import org.jspecify.annotations.Nullable;

/**
 * The broker's exception. It carries an {@link ErrorCode} and a message that names the failed operation, the object,
 * and the actual and allowed values. If it propagates out of an EJB, it rolls back the transaction ({@code
 * ejb-jar.xml}).
 */
public class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final boolean keepsRoom;

    public BrokerException(ErrorCode code, String message) {
        this(code, message, false);
    }

    public BrokerException(ErrorCode code, String message, boolean keepsRoom) {
        super(ErrorText.truncate(String.valueOf(message), ErrorText.MAX_LENGTH));
        this.code = code;
        this.keepsRoom = keepsRoom;
    }

    public BrokerException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(ErrorText.truncate(String.valueOf(message), ErrorText.MAX_LENGTH), cause);
        this.code = code;
        this.keepsRoom = false;
    }

    /**
     * Creates an exception with a message in the standard form {@code object: actual; allowed: ...}.
     *
     * @param object the rejected object, for instance {@code topic 'a/b'}
     * @param actual the value or measurement that broke the rule
     * @param allowed a description of the valid values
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

    /**
     * Whether a send was refused to keep room for other endpoints: by the limit for backlogs on the heap, or by the VPN's reserve. These
     * refusals share {@link ErrorCode#VPN_QUOTA_EXCEEDED} with the VPN's quotas.
     */
    public boolean keepsRoom() {
        return keepsRoom;
    }
}
