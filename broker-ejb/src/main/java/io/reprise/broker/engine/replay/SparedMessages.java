package io.reprise.broker.engine.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.roaringbitmap.longlong.PeekableLongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Stands for the waiting messages that a discard spares only because its replay delivers them. It is the {@code discardCheck} that a preview
 * hands to the start.
 *
 * <p>The digest covers all logged messages that the replay selects from the first spared one to the last, whether or not they wait. So
 * consumers do not change it, but a spared message that drops out of the replay does.
 */
record SparedMessages(long firstMsgId, long lastMsgId, String digest) {
    static final SparedMessages NONE = new SparedMessages(0, 0, "");

    private static final String NONE_TEXT = "none";
    private static final int DIGEST_BYTES = 16;
    private static final Pattern TEXT = Pattern.compile("([1-9]\\d{0,17})-([1-9]\\d{0,17})-([0-9a-f]{32})");

    /** @param waiting the selected messages that wait, as themselves or under a new id */
    static SparedMessages of(Roaring64Bitmap waiting, long discardThroughMsgId, Roaring64Bitmap selected) {
        long count = waiting.rankLong(discardThroughMsgId);
        if (count == 0) {
            return NONE;
        }
        long last = waiting.select(count - 1);
        return new SparedMessages(waiting.first(), last, digest(selected, waiting.first(), last));
    }

    /** Reads {@link #format}, or the empty text of a request without a preview. */
    static SparedMessages parse(String text) {
        if (text.isEmpty() || text.equals(NONE_TEXT)) {
            return NONE;
        }
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "discardCheck of a replay",
                    "'" + text + "'",
                    "the value from its dry run");
        }
        return new SparedMessages(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3));
    }

    String format() {
        return isEmpty() ? NONE_TEXT : firstMsgId + "-" + lastMsgId + "-" + digest;
    }

    boolean isEmpty() {
        return equals(NONE);
    }

    boolean areAmong(Roaring64Bitmap selected) {
        return isEmpty() || digest.equals(digest(selected, firstMsgId, lastMsgId));
    }

    private static String digest(Roaring64Bitmap msgIds, long firstMsgId, long lastMsgId) {
        MessageDigest sha = Sha256.newDigest();
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
        for (PeekableLongIterator ids = msgIds.getLongIterator(); ids.hasNext(); ) {
            long msgId = ids.next();
            if (msgId >= firstMsgId && msgId <= lastMsgId) {
                sha.update(bytes.putLong(0, msgId).array());
            }
        }
        return HexFormat.of().formatHex(sha.digest(), 0, DIGEST_BYTES);
    }
}
