package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is stored beside a message so that core consumers get exactly what was sent. The stored form is a version byte, the expiration
 * and the properties. Clients in the server keep their {@link NonStandardProperties} in it too.
 *
 * @param expirationMillis the sender's {@code JMSExpiration}; the engine counts the time to live from its own commit
 * @param properties those that the stored message cannot represent, such as nulls and bytes, the reply address as it was written,
 *     and the {@link NestedTemporaries}
 */
public record CoreEnvelope(long expirationMillis, Map<String, @Nullable Object> properties) {
    private static final int VERSION = 1;
    private static final CoreEnvelope EMPTY = new CoreEnvelope(0, Map.of());

    public static CoreEnvelope of(Message message) {
        Envelope envelope = message.envelope();
        if (envelope == null || envelope.protocol() != Envelope.Protocol.CORE) {
            return EMPTY;
        }
        WireReader in = new WireReader(envelope.bytes());
        int version = in.readByte();
        if (version != VERSION) {
            throw new MalformedWireException("core envelope version " + version + ", allowed " + VERSION);
        }
        return new CoreEnvelope(in.readVarLong(), TypedValues.readMap(in));
    }

    /** Returns null if there is nothing to store. */
    public @Nullable Envelope store() {
        if (equals(EMPTY)) {
            return null;
        }
        WireWriter out = new WireWriter(64).writeByte(VERSION).writeVarLong(expirationMillis);
        TypedValues.writeMap(out, WellFormedMessages.entries(properties));
        return new Envelope(Envelope.Protocol.CORE, out.toByteArray());
    }
}
