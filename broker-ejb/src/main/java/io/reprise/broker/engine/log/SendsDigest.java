package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A short digest of the messages that a transaction sent [LOG.md L49]. It is the sum of one hash for each message, so the digests of
 * smaller batches add up to that of a larger one. It leaves out what providers and tracing set anew for each send. Digests are stored, so
 * the function never changes.
 *
 * @param content covers the destinations and bodies
 * @param properties covers the application's properties, the correlation id, the type and the group
 */
public record SendsDigest(int messages, int content, int properties) {
    public static final SendsDigest NOTHING = new SendsDigest(0, 0, 0);

    /**
     * Does not read bodies that are stored in chunks.
     *
     * @param mapsUnordered whether to ignore the order of a map's entries, as from format level 5
     */
    public static SendsDigest of(List<Message> sent, boolean mapsUnordered) {
        SendsDigest sum = NOTHING;
        for (Message message : sent) {
            if (message.topic().isTemporaryDestination()) {
                continue; // Whether a reply can be sent depends on how long its requester waits.
            }
            int body = mapsUnordered && isWholeMap(message) ? mapChecksum(message) : bodyChecksum(message);
            int content = hash(message.topic().toString().hashCode(), body);
            sum = sum.plus(new SendsDigest(1, content, hash(content, propertiesHash(message))));
        }
        return sum;
    }

    public SendsDigest plus(SendsDigest other) {
        return new SendsDigest(messages + other.messages, content + other.content, properties + other.properties);
    }

    /** Returns {@link #NOTHING} for an equal digest. */
    public SendsDigest minus(SendsDigest other) {
        return new SendsDigest(messages - other.messages, content - other.content, properties - other.properties);
    }

    /** A larger body may come in chunks one time, and in one piece the next. */
    private static boolean isWholeMap(Message message) {
        return message.bodyKind() == BodyKind.MAP
                && message.bodyLength() < LargeBody.CHUNK_BYTES
                && message.largeBody() == null;
    }

    private static int mapChecksum(Message message) {
        byte[] body = message.body();
        WireReader in = new WireReader(body);
        try {
            int sum = 0;
            for (int left = in.readCount(); left > 0; left--) {
                int start = in.position();
                in.readText();
                TypedValues.read(in);
                sum += hash(1, EntryCodec.crc32c(body, start, in.position() - start));
            }
            in.requireEnd();
            return sum;
        } catch (MalformedWireException notAMap) {
            return bodyChecksum(message);
        }
    }

    private static int bodyChecksum(Message message) {
        LargeBody chunks = message.largeBody();
        return chunks == null ? EntryCodec.crc32c(message.body(), 0, message.bodyLength()) : chunks.crc32c();
    }

    private static int propertiesHash(Message message) {
        int sum = hash(checksum(message.correlationId()), checksum(message.type()));
        for (Map.Entry<String, Object> property : message.properties().entrySet()) {
            if (isSetByApplication(property.getKey())) {
                sum += hash(property.getKey().hashCode(), checksum(property.getValue()));
            }
        }
        return sum;
    }

    private static boolean isSetByApplication(String name) {
        return name.equals("JMSXGroupID")
                || !(name.startsWith("JMS")
                        || name.startsWith("_AMQ")
                        || name.startsWith("__AMQ")
                        || name.endsWith(TraceContext.PARENT)
                        || name.endsWith(TraceContext.STATE));
    }

    private static int checksum(@Nullable Object value) {
        byte[] bytes =
                value instanceof byte[] binary ? binary : String.valueOf(value).getBytes(StandardCharsets.UTF_8);
        return EntryCodec.crc32c(bytes, 0, bytes.length);
    }

    /** Mixes the bits as SplitMix64 does, so that a sum changes when two messages exchange their values. */
    private static int hash(int first, int second) {
        long bits = ((long) first << Integer.SIZE) | Integer.toUnsignedLong(second);
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return (int) (bits >>> Integer.SIZE);
    }
}
