package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.model.message.WireWriter;
import java.nio.ByteBuffer;

/**
 * The first 128 bits of the SHA-256 of a key, which stand for it in the log and in memory. A key of any length therefore
 * costs the same. Digests are stored, so the function never changes.
 */
public record KeyDigest(long high, long low) {
    /** The ordinals are part of the digest. */
    enum Use {
        DUPLICATE_ID,
        SCHEDULE,
        LAST_VALUE,
        GROUP
    }

    /** @param scope the destination, or for a last value the name of its property */
    static KeyDigest of(Use use, String scope, String key) {
        byte[] input = new WireWriter(scope.length() + key.length() + 8)
                .writeByte(use.ordinal())
                .writeString(scope)
                .writeText(key)
                .toByteArray();
        ByteBuffer digest = ByteBuffer.wrap(Sha256.of(input));
        return new KeyDigest(digest.getLong(), digest.getLong());
    }
}
