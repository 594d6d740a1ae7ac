package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.room.Reserve;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Tells a sender's thread whether the committer is sure to admit a non-persistent message, so that the sender need not wait for the commit in
 * progress [LOG.md L5]. It enforces nothing: {@link PublishPlanner} still decides. It says yes only for an ordinary message that leaves every
 * limit far away, even after all sends that are queued or being written. A new reason to refuse a message needs a condition here. Thread-safe.
 */
final class AdmissionForecast {
    /** The rest of each limit is left for what is not claimed here: prepared transactions, moves and replays. */
    private static final int MAX_FILL_PERCENT = 80;

    /** With more, the references to the endpoints could take the entry beyond the database's packet size. */
    private static final int MAX_ENDPOINTS = 100;

    /** Exceeds the heap that a message takes, however small it is. */
    private static final int OVERHEAD_BYTES = 1024;

    private final VpnCore core;
    private final EndpointDirectory directory;
    private final AtomicLong claimedBytes = new AtomicLong();

    /**
     * The room that a unit may take once it is applied.
     *
     * @param admissibleAtVersion the version of the configuration with which the unit is plainly admissible; empty if its sender must wait
     * @param endpointIds the endpoints that match a non-persistent send now
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Claim(long bytes, OptionalLong admissibleAtVersion, long[] endpointIds) {}

    private static final long[] NO_ENDPOINTS = {};

    private static final Claim NOTHING = new Claim(0, OptionalLong.empty(), NO_ENDPOINTS);

    AdmissionForecast(VpnCore core) {
        this.core = core;
        this.directory = core.directory();
    }

    /** Counts a unit that is about to be queued. {@link #release} must follow when it has been applied or has failed. */
    Claim claim(List<EncodedMessage> messages, boolean answeredAtAdmission) {
        if (messages.isEmpty()) {
            return NOTHING;
        }
        if (answeredAtAdmission) {
            return claimSingle(messages.get(0));
        }
        long bytes = 0;
        for (EncodedMessage message : messages) {
            bytes += bytesOf(message);
        }
        claimedBytes.addAndGet(bytes);
        return new Claim(bytes, OptionalLong.empty(), NO_ENDPOINTS);
    }

    void release(Claim claim) {
        if (claim.bytes() > 0) {
            claimedBytes.addAndGet(-claim.bytes());
        }
    }

    /** The claims are read before the usage. A unit that is applied in between therefore counts twice, and never not at all. */
    private Claim claimSingle(EncodedMessage encoded) {
        OptionalLong version = core.intake().configurationVersion();
        long[] targets = directory.route(
                new ArrivedMessage(encoded.message(), core.clock().millis()), core.routing());
        long bytes = bytesOf(encoded) * (targets == null ? 1 : Math.max(1, targets.length));
        long addedBytes = claimedBytes.addAndGet(bytes);
        boolean admissible = targets != null
                && targets.length <= MAX_ENDPOINTS
                && (targets.length > 0 || !directory.vpn().settings().rejectsUnmatched())
                && core.store().status().fault().isEmpty()
                && isOrdinary(encoded)
                && !mayBeRoutedByArrival(encoded.message())
                && fitsVpn(addedBytes)
                && fitsReplayLog(addedBytes)
                && LongStream.of(targets).allMatch(target -> fitsEndpoint(target, encoded, addedBytes));
        return new Claim(bytes, admissible ? version : OptionalLong.empty(), targets == null ? NO_ENDPOINTS : targets);
    }

    private static long bytesOf(EncodedMessage message) {
        return (long) message.sizeBytes() + OVERHEAD_BYTES;
    }

    /** Returns false for a message that can be a duplicate, has a quota of its own, or is stored in parts. */
    private boolean isOrdinary(EncodedMessage encoded) {
        Message message = encoded.message();
        MessageKeys keys = MessageKeys.of(message, queue -> 0);
        return message.publisher() == null
                && keys.duplicateId() == null
                && keys.schedule() == null
                && !message.becomesSnapshot()
                && message.deliveryTimeMillis() <= core.clock().millis()
                && message.largeBody() == null
                && encoded.upload() == null
                && encoded.entryBytes() <= core.store().maxRowBytes() / 4;
    }

    /** Only the committer knows the time of arrival, which a divert's selector reads if the sender gave no timestamp. */
    private boolean mayBeRoutedByArrival(Message message) {
        return message.senderTimestampMillis() == 0
                && directory.diverts().startAt(directory.withoutAlias(message.topic()));
    }

    private boolean fitsVpn(long addedBytes) {
        Reserve reserve = core.room().vpnReserve();
        BacklogMemory memory = core.room().usage().memory();
        long addedPercent = addedBytes * 100 / memory.limitBytes();
        return addedPercent < MAX_FILL_PERCENT
                && !memory.isFullerThan(MAX_FILL_PERCENT - (int) addedPercent)
                && (reserve.quotaBytes() == 0
                        || isFarBelow(core.room().usage().sizeBytes() + addedBytes, reserve.unreservedBytes()));
    }

    /** A full log is trimmed, so only what prepared transactions have reserved can keep a message out. */
    private boolean fitsReplayLog(long addedBytes) {
        ReplayLogConfig log = directory.replayLog();
        return core.parked().isEmpty()
                && (log == null
                        || isFarBelow(
                                core.summary().reservedLogBytes() + addedBytes,
                                log.settings().maxSpoolBytes()));
    }

    private boolean fitsEndpoint(long id, EncodedMessage encoded, long addedBytes) {
        EndpointConfig endpoint = directory.byId(id);
        EndpointDispatch dispatch = core.dispatch().endpoint(id);
        if (endpoint == null || dispatch == null || directory.stagingQueues().of(endpoint) != null) {
            return false;
        }
        EndpointSettings settings = endpoint.settings();
        return settings.ingressEnabled()
                && encoded.sizeBytes() <= settings.maxMsgSizeBytes()
                && !(settings.rejectLowPriorityMsgEnabled() && encoded.message().priority() < Message.DEFAULT_PRIORITY)
                && (settings.isLastValueQueue()
                        || isFarBelow(
                                dispatch.storedSummary().own().sizeBytes() + addedBytes, settings.maxSpoolBytes()));
    }

    private static boolean isFarBelow(long bytes, long limitBytes) {
        return bytes <= limitBytes / 100 * MAX_FILL_PERCENT;
    }
}
