package io.reprise.broker.model.spi.memory;

import io.reprise.broker.model.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a send that was refused to keep room for other endpoints: by the limit for backlogs on the heap, or by the VPN's reserve. These
 * refusals share their error code with the VPN's quotas, so the text tells them apart. The alarm {@code heap-filling} is divided by phrases too.
 * Nodes of other releases write and read them, so they must not change.
 */
public final class SharedRoom {

    /** Part of each refusal by the heap's limit. */
    public static final String HEAP_USED_UP = "the server's stored messages have used up reprise.engine.backlogMemory";

    /** Part of each refusal by the reserve. */
    public static final String RESERVED = "is kept for endpoints that hold little";

    /** Part of the alarm once the limit is reached. */
    public static final String ALARM_REFUSING = "so sends to large holders are refused";

    /** Begins the part of the alarm that concerns only its own VPN. */
    public static final String ALARM_OF_VPN = "In this VPN, ";

    /** Begins the part of the alarm that follows that one. */
    public static final String ALARM_OF_SERVER = "Twice as many messages need";

    private SharedRoom() {}

    public static boolean refused(ErrorCode code, @Nullable String text) {
        return code == ErrorCode.VPN_QUOTA_EXCEEDED
                && text != null
                && (text.contains(HEAP_USED_UP) || text.contains(RESERVED));
    }
}
