package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;

/** Removes messages that another broker has stored. */
public final class ExportedMessages {
    private ExportedMessages() {}

    /** Skips the messages that are gone. Throws {@code BACK_PRESSURE} if some are in flight, after it has removed the others. */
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
    }
}
