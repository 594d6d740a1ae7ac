package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;

/** Why an attempt to bind has failed. */
public record BindFailure(ResolvedDestination destination, RuntimeException cause) {
    public String reason() {
        return destination + ": " + cause.getMessage();
    }

    /** A retry cannot fix a rejected replay or a wrong password, and repeated failed logins lock the user out. */
    public boolean isPermanent() {
        return cause instanceof ReplayRefusedException || hasCode(ErrorCode.UNAUTHORIZED);
    }

    /** Anything else, such as a missing or stopped queue, can end without a change to the bean. */
    public boolean isMisconfigured() {
        return isPermanent() || hasCode(ErrorCode.INVALID_PARAMETER) || hasCode(ErrorCode.NOT_SUPPORTED);
    }

    private boolean hasCode(ErrorCode code) {
        return cause instanceof BrokerException refusal && refusal.code() == code;
    }
}
