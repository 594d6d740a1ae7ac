package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.error.BrokerException;

/** Signals that an activation's replay was rejected. The activation fails instead of retrying (see docs/replay.md). */
final class ReplayRefusedException extends BrokerException {
    private static final long serialVersionUID = 1L;

    ReplayRefusedException(BrokerException reason) {
        super(reason.code(), String.valueOf(reason.getMessage()), reason);
    }
}
