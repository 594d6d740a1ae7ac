package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The errors with which some configuration may make the broker refuse a call. Any other error is a violation. */
record Refusals(Set<ErrorCode> codes) {
    static final Refusals OF_CHANGES =
            new Refusals(Set.of(ErrorCode.NOT_ALLOWED, ErrorCode.INVALID_PARAMETER, ErrorCode.NOT_FOUND));

    static final Refusals OF_ACTIONS = OF_CHANGES.and(
            ErrorCode.INGRESS_DISABLED,
            ErrorCode.MESSAGE_TOO_BIG,
            ErrorCode.QUEUE_QUOTA_EXCEEDED,
            ErrorCode.REPLAY_DISABLED,
            ErrorCode.REPLAY_NOT_RUNNING);

    static final Refusals OF_CLIENTS = OF_ACTIONS.and(
            ErrorCode.ACCESS_DENIED,
            ErrorCode.NOT_SUPPORTED,
            ErrorCode.VPN_DOWN,
            ErrorCode.VPN_QUOTA_EXCEEDED,
            ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED,
            ErrorCode.LOW_PRIORITY_REJECTED,
            ErrorCode.NO_SUCH_QUEUE,
            ErrorCode.NO_SUBSCRIPTION_MATCH,
            ErrorCode.EGRESS_DISABLED,
            ErrorCode.MAX_BIND_COUNT_REACHED);

    Refusals and(ErrorCode... more) {
        return new Refusals(Stream.concat(codes.stream(), Stream.of(more)).collect(Collectors.toSet()));
    }

    /** Returns false if the broker refuses the call. */
    boolean attempt(Runnable call) {
        try {
            call.run();
            return true;
        } catch (BrokerException e) {
            if (!codes.contains(e.code())) {
                throw new Violation("refused with " + e.code(), String.valueOf(e.getMessage()), e);
            }
            return false;
        }
    }
}
