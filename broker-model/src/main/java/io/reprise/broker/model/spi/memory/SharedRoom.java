package io.reprise.broker.model.spi.memory;

import io.reprise.broker.model.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a send that was refused to keep room for other endpoints: by the limit for backlogs on the heap, or by the VPN's reserve. These
 * refusals share their error code with the VPN's quotas, so the text tells them apart. Nodes of release 1.4 write the same phrases.
 */
public final class SharedRoom {

    /** Part of each refusal by the heap's limit. */
    public static final String HEAP_USED_UP = "the server's stored messages have used up reprise.engine.backlogMemory";

    /** Part of each refusal by the reserve. */
    public static final String RESERVED = "is kept for endpoints that hold little";

    private SharedRoom() {}

    public static boolean refused(ErrorCode code, @Nullable String text) {
        return code == ErrorCode.VPN_QUOTA_EXCEEDED
                && text != null
                && (text.contains(HEAP_USED_UP) || text.contains(RESERVED));
    }
}
