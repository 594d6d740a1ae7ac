package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the uploads (large bodies stored ahead of their commit) made since the last takeover that no log entry (commit)
 * refers to [LOG.md L4]. Even an accepted transaction can leave one, if all its messages were duplicates. It holds an
 * upload from its transaction's decision until the next sweep. Thread-safe.
 */
public final class UnusedUploads {
    private final Set<UploadRef> referenced = new HashSet<>();
    private final Set<UploadRef> decided = new HashSet<>();
    private final Set<UploadRef> unused = new HashSet<>();
    private final OpenUploads open = new OpenUploads(this);

    /** Returns the large bodies that are being written or submitted. */
    public OpenUploads open() {
        return open;
    }

    /**
     * Notes a new entry's uploads. Those of direct messages are never {@link #decided}: their writer deletes them. The original of
     * an imported message is marked as direct too, but has no destination.
     */
    synchronized void referenced(List<MessageSlot> slots) {
        for (MessageSlot slot : slots) {
            UploadRef upload = slot.body().upload();
            if (upload != null && (!slot.direct() || slot.placements().isEmpty())) {
                referenced.add(upload);
            }
        }
    }

    /** Records that an upload's transaction was rejected or added to an entry, which may not be stored yet. */
    public synchronized void decided(UploadRef upload) {
        decided.add(upload);
    }

    /**
     * Takes over a former owner's uploads for the messages of an undecided transaction.
     *
     * @return the action that records them as {@linkplain #decided(UploadRef) decided}
     */
    public Runnable inherit(List<MessageSlot> messages) {
        Set<UploadRef> contents = new HashSet<>();
        List<UploadRef> largeBodies = new ArrayList<>();
        for (MessageSlot message : messages) {
            Optional.ofNullable(message.body().upload()).ifPresent(contents::add);
            Optional.ofNullable(message.body().chunks()).ifPresent(chunks -> largeBodies.add(chunks.upload()));
        }
        open.inherit(largeBodies);
        return () -> {
            contents.forEach(this::decided);
            open.decided(largeBodies);
        };
    }

    public synchronized List<UploadRef> decided() {
        return List.copyOf(decided);
    }

    /** Records that the entries of these {@link #decided} uploads have been applied, or never will be. */
    public synchronized void settled(List<UploadRef> uploads) {
        for (UploadRef upload : uploads) {
            if (decided.remove(upload) && !referenced.remove(upload)) {
                unused.add(upload);
            }
        }
    }

    /** Adds uploads that certainly no entry refers to. */
    public synchronized void discard(Collection<UploadRef> uploads) {
        unused.addAll(uploads);
    }

    /** Returns and forgets the unused uploads. If deleting them fails, {@link #discard} them again. */
    public synchronized List<UploadRef> takeUnused() {
        List<UploadRef> taken = new ArrayList<>(unused);
        unused.clear();
        return taken;
    }
}
