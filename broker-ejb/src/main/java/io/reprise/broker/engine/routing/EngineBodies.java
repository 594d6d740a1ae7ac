package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.OpenUploads;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.topic.TopicName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * A caller's uploads of large bodies in one ownership epoch [LOG.md L32]. The message is admitted only when it is
 * published, so this merely stops an upload that cannot succeed. Thread-safe.
 */
record EngineBodies(CallScope scope, VpnCore core, InstantSource realTime) implements BodyStoreSpi {
    @Override
    public LargeBody.Id begin(TopicName queue) {
        return begin(queue, false);
    }

    @Override
    public LargeBody.Id beginDeadLetter(TopicName queue) {
        return begin(queue, true);
    }

    private LargeBody.Id begin(TopicName queue, boolean deadLetter) {
        if (scope.caller().client() != null) {
            scope.access().requireSend(core.directory(), queue);
        }
        LargeBody.Id id = new LargeBody.Id(core.store().epoch(), core.store().newUpload());
        open().begin(UploadRef.of(id), queue.queueName(), deadLetter, realTime.millis());
        return id;
    }

    @Override
    public void append(LargeBody.Id id, byte[] chunk) {
        UploadRef upload = UploadRef.of(id);
        OpenUploads.Progress progress = open().progress(upload);
        if (progress == null || scope.core().store().epoch() != id.epoch()) {
            throw uploadLost();
        }
        requireAcceptedSize(progress, chunk.length);
        requireRoom(chunk.length);
        try {
            core.store().appendUpload(id.upload(), progress.length() / LargeBody.CHUNK_BYTES, chunk);
        } catch (StoreUnavailableException e) {
            open().discard(upload);
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "not stored: " + e.getMessage(), e);
        } finally {
            open().appended(upload, chunk.length, realTime.millis());
        }
    }

    private void requireAcceptedSize(OpenUploads.Progress progress, int addedBytes) {
        EndpointConfig queue = core.directory().resolve(EndpointKind.QUEUE, progress.queue());
        if (queue == null && EndpointName.isTemporary(progress.queue())) {
            return; // A transaction's commit drops the message, and any other refuses it.
        }
        if (queue == null) {
            throw PublishPlanner.noSuchQueue(progress.queue());
        }
        long length = (long) progress.length() + addedBytes;
        int maxBytes = progress.deadLetter()
                ? queue.settings().maxDeadLetterBytes()
                : queue.settings().maxMsgSizeBytes();
        // A queue that discards silently does so only for messages that could be sent to a topic as well.
        boolean silent =
                queue.settings().rejectMsgToSender() == RejectToSender.NEVER && length <= LargeBody.MAX_WHOLE_BYTES;
        boolean mayBeDiverted = core.directory().diverts().startAt(TopicName.queueTopic(queue.name()));
        if (length > maxBytes && !silent && !mayBeDiverted) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message for " + queue.label(),
                    "at least " + length + " B",
                    "maxMsgSize=" + maxBytes + " B");
        }
    }

    private void requireRoom(int addedBytes) {
        long quotaBytes = core.directory().vpn().settings().maxSpoolBytes();
        long openBytes = open().openBytes() + addedBytes;
        if (quotaBytes != 0 && openBytes > quotaBytes) {
            throw BrokerException.refused(
                    ErrorCode.VPN_QUOTA_EXCEEDED,
                    "uncommitted large messages",
                    openBytes + " B",
                    "maxMsgSpoolUsage of the VPN");
        }
    }

    @Override
    public byte[] read(LargeBody.Id id, int chunkNo) {
        return core.reader().bodies().read(id, chunkNo);
    }

    @Override
    public void discard(LargeBody.Id id) {
        open().discard(UploadRef.of(id));
    }

    private OpenUploads open() {
        return core.uploads().open();
    }

    /** Reserves the large bodies of a work unit and returns them, or throws if one of them is gone. */
    static List<UploadRef> submit(List<Message> messages, VpnCore core) {
        List<UploadRef> uploads = new ArrayList<>(0);
        for (Message message : messages) {
            LargeBody largeBody = message.largeBody();
            if (largeBody != null) {
                uploads.add(UploadRef.of(largeBody.id()));
            }
        }
        if (!uploads.isEmpty() && !core.uploads().open().submit(uploads)) {
            throw uploadLost();
        }
        return uploads;
    }

    private static BrokerException uploadLost() {
        return new BrokerException(
                ErrorCode.NOT_STORED,
                "not stored: the body of a large message was discarded after a failover, a rollback or "
                        + OpenUploads.IDLE_LIMIT.toMinutes() + " minutes without a commit. Send the message again");
    }
}
