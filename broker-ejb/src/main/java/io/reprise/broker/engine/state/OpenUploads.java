package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.UploadRef;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The large bodies of this ownership epoch that no log entry refers to yet [LOG.md L32]. Each ends up either in an entry
 * or among the {@link UnusedUploads}. Thread-safe.
 */
public final class OpenUploads {
    /** Ends the upload of a sender that has neither sent nor discarded its message. */
    public static final Duration IDLE_LIMIT = Duration.ofHours(1);

    private final UnusedUploads unused;
    private final Map<UploadRef, Progress> open = new HashMap<>();
    private final Set<UploadRef> submitted = new HashSet<>();
    private final Set<UploadRef> decided = new HashSet<>();

    /** @param queue the name of the queue that the message is for */
    public record Progress(String queue, boolean deadLetter, int length, long writtenMillis) {}

    OpenUploads(UnusedUploads unused) {
        this.unused = unused;
    }

    public synchronized void begin(UploadRef upload, String queue, boolean deadLetter, long nowMillis) {
        open.put(upload, new Progress(queue, deadLetter, 0, nowMillis));
    }

    /** Returns null unless the upload can be continued. */
    public synchronized @Nullable Progress progress(UploadRef upload) {
        return open.get(upload);
    }

    /** Returns the total length of the bodies that have not been submitted. */
    public synchronized long openBytes() {
        return open.values().stream().mapToLong(Progress::length).sum();
    }

    /** Records a stored chunk. If the upload was discarded meanwhile, the chunk is deleted too. */
    public synchronized void appended(UploadRef upload, int bytes, long nowMillis) {
        Progress before = open.get(upload);
        if (before == null) {
            unused.discard(List.of(upload));
        } else {
            open.put(upload, new Progress(before.queue(), before.deadLetter(), before.length() + bytes, nowMillis));
        }
    }

    /** Has an upload deleted, unless it was submitted. */
    public synchronized void discard(UploadRef upload) {
        if (open.remove(upload) != null) {
            unused.discard(List.of(upload));
        }
    }

    public synchronized void discardIdle(long nowMillis) {
        Map.copyOf(open).forEach((upload, progress) -> {
            if (nowMillis - progress.writtenMillis() > IDLE_LIMIT.toMillis()) {
                discard(upload);
            }
        });
    }

    /** Reserves the uploads for one work unit. Returns false, and changes nothing, unless all are open and distinct. */
    public synchronized boolean submit(List<UploadRef> uploads) {
        if (!open.keySet().containsAll(uploads) || Set.copyOf(uploads).size() < uploads.size()) {
            return false;
        }
        uploads.forEach(open::remove);
        submitted.addAll(uploads);
        return true;
    }

    /** Records uploads that were submitted to a former owner. */
    synchronized void inherit(List<UploadRef> uploads) {
        submitted.addAll(uploads);
    }

    /** Records that an entry refers to the upload. */
    synchronized void adopt(UploadRef upload) {
        submitted.remove(upload);
    }

    /** Records that the uploads' work unit was rejected or added to an entry, which may not be stored yet. */
    public synchronized void decided(List<UploadRef> uploads) {
        decided.addAll(uploads);
    }

    public synchronized List<UploadRef> decided() {
        return List.copyOf(decided);
    }

    /** Records that the entries of these {@link #decided} uploads have been applied, or never will be. */
    public synchronized void settled(List<UploadRef> uploads) {
        for (UploadRef upload : uploads) {
            if (decided.remove(upload) && submitted.remove(upload)) {
                unused.discard(List.of(upload));
            }
        }
    }
}
