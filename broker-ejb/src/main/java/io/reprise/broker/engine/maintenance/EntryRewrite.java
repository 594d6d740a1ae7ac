package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.CheckpointCopier;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.model.store.LogEntry;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A compacted log entry (one commit's row) that keeps only the data still needed, under the same number, nonce and ids [LOG.md L16]. The
 * remaining messages of a mostly unneeded upload (bodies stored in separate rows) move into the body if they are small, and otherwise into
 * new uploads. A crash leaves either the new or the old uploads unreferenced, and the next owner deletes them.
 */
final class EntryRewrite {
    static final int MAX_INLINE_BYTES = 256 << 10;

    /** Bounds the memory for copying. A larger message gets an upload of its own. */
    private static final int MAX_UPLOAD_BYTES = 4 << 20;

    private final VpnCore core;
    private final EntryMeasurement measured;
    private final byte[] oldBody;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final List<UploadRef> created = new ArrayList<>();
    private final EntryHead head;
    private final LogEntry row;
    private long uploadedBytes;

    /**
     * Builds the new row and stores its new uploads.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code CORRUPT_BODY} if a remaining message is corrupt
     */
    EntryRewrite(VpnCore core, EntryMeasurement measured, LogEntry old) {
        this.core = core;
        this.measured = measured;
        this.oldBody = Objects.requireNonNullElse(old.body(), new byte[0]);

        EntryHead needed = measured.needed();
        try {
            this.head = needed.with(
                    copy(needed.messages()),
                    needed.effects().stream().map(this::copy).toList());
        } catch (RuntimeException e) {
            core.uploads().discard(created);
            throw e;
        }
        this.row = new LogEntry(
                old.vpn(),
                old.commitNo(),
                old.epoch(),
                old.nonce(),
                old.firstMsgId(),
                old.lastMsgId(),
                old.firstTime(),
                old.lastTime(),
                body.size(),
                EntryCodec.encode(head),
                body.toByteArray());
    }

    private Effect copy(Effect effect) {
        if (effect instanceof BranchPrepared prepared) {
            PreparedWork work = prepared.work();
            return new BranchPrepared(
                    prepared.branch(),
                    new PreparedWork(
                            work.acknowledgements(),
                            copy(work.messages()),
                            work.publishers(),
                            work.batch(),
                            work.consumed()));
        }
        return effect;
    }

    private List<MessageSlot> copy(List<MessageSlot> slots) {
        boolean inline = measured.copiedBytes() <= MAX_INLINE_BYTES;
        List<MessageSlot> copies = new ArrayList<>(slots);
        List<Integer> group = new ArrayList<>();
        long groupBytes = 0;
        for (int i = 0; i < slots.size(); i++) {
            BodyLocation location = slots.get(i).body();
            UploadRef upload = location.upload();
            if (location.length() == 0 || (upload != null && !measured.replaces(upload))) {
                continue;
            }
            if (upload == null || inline) {
                copies.set(i, slots.get(i).withBody(location.movedTo(null, body.size())));
                body.writeBytes(content(slots.get(i)));
                continue;
            }
            if (groupBytes + location.length() > MAX_UPLOAD_BYTES) {
                upload(group, copies);
                groupBytes = 0;
            }
            group.add(i);
            groupBytes += location.length();
        }
        upload(group, copies);
        return copies;
    }

    /** Moves the bodies of the messages at these indexes into one new upload, and empties the group. */
    private void upload(List<Integer> group, List<MessageSlot> slots) {
        if (group.isEmpty()) {
            return;
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        group.forEach(i -> content.writeBytes(content(slots.get(i))));
        UploadRef upload = new UploadRef(core.store().epoch(), core.store().upload(content.toByteArray()));
        created.add(upload);
        uploadedBytes += content.size();

        int offset = 0;
        for (int i : group) {
            BodyLocation location = slots.get(i).body();
            slots.set(i, slots.get(i).withBody(location.movedTo(upload, offset)));
            offset += location.length();
        }
        group.clear();
    }

    /** A corrupt message must not keep its neighbours from being scrubbed, so it is then copied as it is. */
    private byte[] content(MessageSlot slot) {
        if (!measured.isScrubbed()) {
            return core.reader().content(oldBody, slot);
        }
        byte[] stored = core.reader().unverifiedContent(oldBody, slot.body());
        return Arrays.copyOf(
                Objects.requireNonNullElse(stored, new byte[0]), slot.body().length());
    }

    LogEntry row() {
        return row;
    }

    /** Returns the heap memory that this rewrite holds. */
    long heldBytes() {
        return oldBody.length + 2L * row.bodyBytes() + row.head().length;
    }

    /** Records that the row is stored. Called by the commit thread, between two commits. */
    void stored(VpnState state) {
        long uploads = uploadedBytes + measured.keptUploadBytes();
        long stored = row.head().length + (long) row.bodyBytes() + uploads;
        EntryUsage usage = EntryUsage.of(
                head, row.bodyBytes(), stored, Math.min(stored, measured.usage().neededBytes()));
        new CheckpointCopier(row.vpn(), state).entryRewritten(row.commitNo(), usage, uploads > 0);

        state.uploads().discard(measured.replacedUploads());
        if (!state.entries().isAlive(row.commitNo())) {
            // The reclaimer may have read the entry before the rewrite, and would then miss the new uploads.
            state.uploads().discard(created);
        }
    }
}
