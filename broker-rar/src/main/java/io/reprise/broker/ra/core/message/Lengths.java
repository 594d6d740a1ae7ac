package io.reprise.broker.ra.core.message;

import io.netty.buffer.ByteBuf;
import org.apache.activemq.artemis.utils.DataConstants;

/**
 * Checks the lengths in encoded data. Artemis's codec allocates what a length announces before it reads the data, so a few bytes could
 * exhaust the heap. Every method throws {@link IndexOutOfBoundsException} for a length that exceeds the buffer.
 */
public final class Lengths {
    private static final int USER_ID_BYTES = 16;

    /** The type, durability, expiration, timestamp and priority. */
    private static final int FIXED_HEADER_BYTES = 19;

    private Lengths() {}

    /** Checks a length, and skips it and its bytes. */
    public static ByteBuf skipSized(ByteBuf in) {
        int length = in.readInt();
        if (length < 0 || length > in.readableBytes()) {
            throw new IndexOutOfBoundsException(
                    "a length of " + length + ", but " + in.readableBytes() + " bytes left");
        }
        return in.skipBytes(length);
    }

    /** Checks and skips a message's headers and properties. */
    public static void skipHeaders(ByteBuf in) {
        if (in.skipBytes(Long.BYTES).readByte() != DataConstants.NULL) {
            skipSized(in);
        }
        in.skipBytes(in.readByte() == DataConstants.NOT_NULL ? USER_ID_BYTES : 0);
        skipProperties(in.skipBytes(FIXED_HEADER_BYTES));
    }

    static void skipProperties(ByteBuf in) {
        for (int left = in.readByte() == DataConstants.NULL ? 0 : in.readInt(); left > 0; left--) {
            switch (skipSized(in).readByte()) {
                case DataConstants.BOOLEAN, DataConstants.BYTE -> in.skipBytes(Byte.BYTES);
                case DataConstants.SHORT, DataConstants.CHAR -> in.skipBytes(Short.BYTES);
                case DataConstants.INT, DataConstants.FLOAT -> in.skipBytes(Integer.BYTES);
                case DataConstants.LONG, DataConstants.DOUBLE -> in.skipBytes(Long.BYTES);
                case DataConstants.BYTES, DataConstants.STRING -> skipSized(in);
                default -> {} // A null has no bytes, and the codec refuses an unknown type.
            }
        }
    }
}
