package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.BranchState;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bodies of a prepared XA branch. The caller's thread reads them from the prepare's log entry (database row), so
 * that they can be copied into the commit entry [LOG.md L26]. Large bodies are stored in separate rows (uploaded)
 * again, because the prepare's uploads are deleted with its entry.
 *
 * @param bodies in the order of the branch's messages
 * @param upload their new upload; null if there is none
 */
record PreparedBodies(List<BranchBody> bodies, @Nullable UploadRef upload) {

    static final PreparedBodies NONE = new PreparedBodies(List.of(), null);

    static PreparedBodies read(BranchState branch, VpnStore store, MessageReader reader) {
        if (branch.work().messages().isEmpty()) {
            return NONE;
        }
        List<LogEntry> entries =
                store.readEntry(branch.prepareCommitNo()).stream().toList();
        byte[] entryBody = entryBody(entries);
        List<MessageSlot> messages = branch.currentMessages(entries);
        List<byte[]> contents = new ArrayList<>(messages.size());
        long totalBytes = 0;
        for (MessageSlot slot : messages) {
            byte[] content =
                    slot.body().equals(BodyLocation.NOT_STORED) ? new byte[0] : reader.content(entryBody, slot);
            contents.add(content);
            totalBytes += content.length;
        }
        return totalBytes > MessageEncoding.UPLOAD_THRESHOLD_BYTES
                ? uploaded(messages, contents, store)
                : inline(contents);
    }

    private static byte[] entryBody(List<LogEntry> entries) {
        byte[] body = entries.isEmpty() ? null : entries.get(0).body();
        return body == null ? new byte[0] : body;
    }

    private static PreparedBodies inline(List<byte[]> contents) {
        return new PreparedBodies(
                contents.stream()
                        .map(content -> new BranchBody(content, BodyLocation.NOT_STORED))
                        .toList(),
                null);
    }

    private static PreparedBodies uploaded(List<MessageSlot> messages, List<byte[]> contents, VpnStore store) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        contents.forEach(all::writeBytes);
        UploadRef upload = new UploadRef(store.epoch(), store.upload(all.toByteArray()));
        List<BranchBody> bodies = new ArrayList<>(contents.size());
        int offset = 0;
        for (int i = 0; i < contents.size(); i++) {
            int length = contents.get(i).length;
            bodies.add(new BranchBody(
                    new byte[0],
                    new BodyLocation(
                            upload, offset, length, messages.get(i).body().crc32c())));
            offset += length;
        }
        return new PreparedBodies(bodies, upload);
    }
}
