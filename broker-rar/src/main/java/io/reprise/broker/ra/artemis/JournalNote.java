package io.reprise.broker.ra.artemis;

import io.reprise.broker.ra.server.ServerObject;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A few bytes that commit together with Artemis's messages. They are stored as a duplicate id of an address that nobody uses, behind a
 * serial number, because a crash can leave the previous note beside the new one.
 */
record JournalNote(ServerObject server, ServerObject address) {
    /** The cache is a ring, in which a note that was rolled back leaves a gap. */
    private static final int MIN_CACHE_SIZE = 10;

    byte[] read() {
        return stored().stream()
                .max(Comparator.comparingLong(JournalNote::serial))
                .map(id -> Arrays.copyOfRange(id, Long.BYTES, id.length))
                .orElse(new byte[0]);
    }

    /** Adds the note to the transaction, commits that, and waits for the disk. */
    void commit(byte[] note, ServerObject transaction) {
        ServerObject configuration = server.call("getConfiguration");
        if (!configuration.call("isPersistIDCache").isTrue()
                || configuration.call("getIDCacheSize").as(Integer.class) < MIN_CACHE_SIZE) {
            throw new IllegalStateException(
                    "Set Artemis's persist-id-cache=true, and an id-cache-size of at least " + MIN_CACHE_SIZE);
        }
        List<byte[]> earlier = stored();
        long serial = 1 + earlier.stream().mapToLong(JournalNote::serial).max().orElse(0);
        cache().call(
                        "addToCache",
                        ByteBuffer.allocate(Long.BYTES + note.length)
                                .putLong(serial)
                                .put(note)
                                .array(),
                        transaction.value(),
                        true);
        transaction.call("commit");
        server.call("getStorageManager").call("waitOnOperations");
        earlier.forEach(id -> cache().call("deleteFromCache", (Object) id));
    }

    private List<byte[]> stored() {
        return cache().call("getMap").elements().stream()
                .map(pair -> pair.call("getA").as(byte[].class))
                .toList();
    }

    private ServerObject cache() {
        return server.call("getPostOffice").call("getDuplicateIDCache", address.value());
    }

    private static long serial(byte[] id) {
        return ByteBuffer.wrap(id).getLong();
    }
}
