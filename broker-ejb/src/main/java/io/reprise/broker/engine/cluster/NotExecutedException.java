package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** A request had no effect, because its {@link Link} or the VPN's owner was stopping. It can be repeated at the next owner. */
public final class NotExecutedException extends BrokerException {
    private static final long serialVersionUID = 1L;

    public NotExecutedException(String message) {
        super(ErrorCode.VPN_STARTING, message);
    }

    /** Returns whether an engine rejects work with this code when it stops owning the VPN. */
    public static boolean isDeparture(ErrorCode code) {
        return code == ErrorCode.VPN_DOWN || code == ErrorCode.VPN_STARTING || code == ErrorCode.STEPPED_DOWN;
    }
}
