package io.reprise.broker.model.management;

import java.util.Locale;

/** The result of a {@link MessageAction} on one message. */
public enum ActionOutcome {
    /** The action is stored. */
    DONE,
    /** A consumer still has the message. The action takes effect if that attempt ends without an acknowledgement. */
    PENDING,
    /** The message was acknowledged or removed before the action could take effect. */
    GONE;

    /** Returns the value used in the management API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
