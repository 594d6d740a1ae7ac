package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorKind;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Requests an activation's configured replay each time it binds. The engine ignores a replay id that it has accepted
 * before. Used by one thread at a time.
 */
record ActivationReplay(String activationName, InstantSource clock) {
    private static final Logger LOG = SafeLogger.of(ActivationReplay.class);

    /**
     * Requests the replay.
     *
     * @throws ReplayRefusedException if the engine rejects it
     * @throws BrokerException if the outcome is unknown, for example because the engine stopped meanwhile
     */
    void request(ReplayOptions options, ConsumerFlow flow, ClockLead lead) {
        try {
            logResult(options, options.startReplay(flow, lead.addTo(clock)));
        } catch (BrokerException e) {
            throw isRefusal(e.code()) && flow.end().isEmpty() ? new ReplayRefusedException(e) : e;
        }
    }

    private void logResult(ReplayOptions options, Optional<ReplayRange> startedRange) {
        String result = startedRange
                .map(range -> "replays the matching messages among the " + range.loggedMsgs() + " logged from "
                        + range.firstMsgId() + " to " + range.lastMsgId())
                .orElse("has already started this replay, and continues from its position");
        LOG.log(Level.INFO, "{0} asks for {1}: {2}", activationName, options, result);
    }

    private static boolean isRefusal(ErrorCode code) {
        return code.kind() == ErrorKind.REPLAY
                || switch (code) {
                    case INVALID_PARAMETER, NOT_SUPPORTED, ACCESS_DENIED -> true;
                    default -> false;
                };
    }
}
