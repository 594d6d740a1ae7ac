package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.WireWriter;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The first 128 bits of the SHA-256 of a key, which stand for it in the log and in memory. A key of any length therefore
 * costs the same. Digests are stored, so the function never changes.
 */
public record KeyDigest(long high, long low) {
    /** The ordinals are part of the digest. */
    enum Use {
        DUPLICATE_ID,
        SCHEDULE,
        LAST_VALUE
    }

    /** @param scope the destination, or for a last value the name of its property */
    static KeyDigest of(Use use, String scope, String key) {
        byte[] input = new WireWriter(scope.length() + key.length() + 8)
                .writeByte(use.ordinal())
                .writeString(scope)
                .writeString(key)
                .toByteArray();
        try {
            ByteBuffer digest =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(input));
            return new KeyDigest(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256", e);
        }
    }
}
