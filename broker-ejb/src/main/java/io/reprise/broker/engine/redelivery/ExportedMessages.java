package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reserves a batch of messages while a move back copies it, and removes it once the other broker has stored it. One batch is reserved at a
 * time. Thread-safe; its monitor is not held during a commit.
 */
public final class ExportedMessages {
    private static final System.Logger LOG = SafeLogger.of(ExportedMessages.class);

    private final VpnCore core;
    private @Nullable Batch batch;

    private record Batch(EndpointDispatch dispatch, List<Long> msgIds) {}

    public ExportedMessages(VpnCore core) {
        this.core = core;
    }

    /** Replaces the reserved batch. Stops at the first message that is unavailable, and returns the number before it. */
    public synchronized int reserve(EndpointConfig endpoint, List<Long> msgIds) {
        cancel();
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        List<Long> reserved = msgIds.stream()
                .takeWhile(dispatch.reservations()::reserveEvenIfCorrupt)
                .toList();
        batch = new Batch(dispatch, reserved);
        return reserved.size();
    }

    public synchronized void cancel() {
        if (batch != null) {
            batch.dispatch().reservations().restore(batch.msgIds());
            batch = null;
        }
    }

    /** An operator may enable the VPN after a drain has failed. */
    void cancelIfEnabled() {
        if (core.directory().vpn().settings().enabled()) {
            cancel();
        }
    }

    /** Passes the reservations of these messages to the caller, and cancels the others. */
    private synchronized Set<Long> handOver(EndpointDispatch dispatch, List<Long> msgIds) {
        if (batch == null || batch.dispatch() != dispatch) {
            return Set.of();
        }
        Map<Boolean, List<Long>> wanted = batch.msgIds().stream()
                .filter(dispatch.reservations()::isReserved)
                .collect(Collectors.partitioningBy(new HashSet<>(msgIds)::contains));
        batch = null;
        dispatch.reservations().restore(wanted.getOrDefault(false, List.of()));
        return new HashSet<>(wanted.getOrDefault(true, List.of()));
    }

    /** Reports the messages that are gone. Throws {@code BACK_PRESSURE} if some are in flight, after it has removed the others. */
    public void remove(EndpointConfig endpoint, List<Long> msgIds) {
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        List<Long> present = core.callOnCommitter(state -> {
            EndpointState content = state.endpoint(endpoint.id());
            return msgIds.stream()
                    .filter(msgId -> content != null && content.contains(msgId))
                    .toList();
        });
        Set<Long> own = handOver(dispatch, present);
        List<Long> reserved = present.stream()
                .filter(msgId -> own.contains(msgId) || dispatch.reservations().reserveEvenIfCorrupt(msgId))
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
