package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.live.SubjectPosition;
import org.jspecify.annotations.Nullable;

/**
 * What is needed to read a snapshot without the head of its log entry, which also describes all other messages of that commit. There is
 * one for each subject, so the {@link BodyLocation} is held in place. Compaction can outdate it, which the checksum shows.
 */
record StoredSnapshot(
        long msgId,
        SubjectPosition position,
        boolean direct,
        @Nullable UploadRef upload,
        int offset,
        int length,
        int crc32c) {
    static StoredSnapshot of(MessageSlot slot) {
        BodyLocation body = slot.body();
        return new StoredSnapshot(
                slot.msgId(),
                slot.subject(),
                slot.direct(),
                body.upload(),
                body.offset(),
                body.length(),
                body.crc32c());
    }

    BodyLocation body() {
        return new BodyLocation(upload, offset, length, crc32c);
    }
}
