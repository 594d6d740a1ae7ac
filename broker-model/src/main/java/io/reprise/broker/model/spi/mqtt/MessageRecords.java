package io.reprise.broker.model.spi.mqtt;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.session.SessionChange;

/** The records of an MQTT session that contain a message. The adapter writes them, and the engine reads them to erase messages. */
public final class MessageRecords {
    /** The key of the will. Its value is the delay in seconds, and the encoded message after its length. */
    public static final String WILL = "will";
    /** The key prefix of a retained message that is being delivered. Its value is the encoded message. */
    public static final String RETAINED_COPY = SessionChange.EXPIRY_HOLD + "retained/";

    private MessageRecords() {}

    public static boolean hasMessage(String key) {
        return key.equals(WILL) || key.startsWith(RETAINED_COPY);
    }

    /** Returns the encoded message of such a record. */
    public static byte[] content(String key, byte[] value) {
        if (!key.equals(WILL)) {
            return value;
        }
        WireReader in = new WireReader(value);
        in.readVarLong();
        return in.readBytes();
    }
}
