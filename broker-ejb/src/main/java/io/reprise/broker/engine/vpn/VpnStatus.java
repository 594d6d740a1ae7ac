package io.reprise.broker.engine.vpn;

import java.util.EnumSet;
import java.util.Set;

/** The state of a VPN on this server; see docs/reference/state-machine.md. */
enum VpnStatus {
    /** Taking over and recovering. */
    STARTING,
    /** Serving. */
    ACTIVE,
    /** The VPN has stepped down after a failure, and is about to recover. */
    RECOVERING,
    /** Another broker owns the VPN. This one stands by, and opens it again when that owner is gone. */
    FENCED,
    /** Stopped for good. */
    STOPPED;

    Set<VpnStatus> allowedSuccessors() {
        return switch (this) {
            case STARTING, FENCED -> EnumSet.of(ACTIVE, STOPPED);
            case ACTIVE -> EnumSet.of(RECOVERING, FENCED, STOPPED);
            case RECOVERING -> EnumSet.of(ACTIVE, FENCED, STOPPED);
            case STOPPED -> EnumSet.noneOf(VpnStatus.class);
        };
    }
}
