package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;

/** Removes messages that another broker has stored. */
public final class ExportedMessages {
    private static final System.Logger LOG = SafeLogger.of(ExportedMessages.class);

    private ExportedMessages() {}

    /** Reports the messages that are gone. Throws {@code BACK_PRESSURE} if some are in flight, after it has removed the others. */
    public static void remove(VpnCore core, EndpointConfig endpoint, List<Long> msgIds) {
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        List<Long> present = core.callOnCommitter(state -> {
            EndpointState content = state.endpoint(endpoint.id());
            return msgIds.stream()
                    .filter(msgId -> content != null && content.contains(msgId))
                    .toList();
        });
        List<Long> reserved = present.stream()
                .filter(dispatch.reservations()::reserveEvenIfCorrupt)
                .toList();
        if (!reserved.isEmpty()) {
            new MessageActions(core, endpoint, dispatch).delete(reserved);
        }
        if (reserved.size() < present.size()) {
            throw new BrokerException(
                    ErrorCode.BACK_PRESSURE, "Messages of " + endpoint.label() + " are still in flight");
        }
        if (present.size() < msgIds.size()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} messages that were copied to Artemis had already left {1}. That is expected after an interrupted move. "
                            + "Otherwise one may have been consumed or dead-lettered here too",
                    msgIds.size() - present.size(),
                    endpoint.label());
        }
    }
}
