package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import jakarta.jms.MessageEOFException;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.jms.message.facade.JmsStreamMessageFacade;
import org.jspecify.annotations.Nullable;

/** The body of a StreamMessage and its read position. It is decoded on first use and encoded when sent. */
final class StreamBody extends MessageFacade implements JmsStreamMessageFacade {
    /** Marks the bytes of a stream message that was sent with {@value StreamProperties#INPUT}. They form its only item. */
    static final String RAW_CONTENT_TYPE = "application/vnd.reprise.stream";

    private byte @Nullable [] stored;
    private boolean raw;
    private @Nullable List<@Nullable Object> items;
    private int position;

    StreamBody(MessageContext context) {
        this(new MessageHeaders(context), new MessageProperties(), null);
    }

    StreamBody(MessageHeaders headers, MessageProperties properties, byte @Nullable [] stored) {
        super(headers, properties);
        this.stored = stored;
    }

    static StreamBody raw(MessageHeaders headers, MessageProperties properties, byte[] bytes) {
        StreamBody body = new StreamBody(headers, properties, bytes);
        body.raw = true;
        return body;
    }

    @Override
    public boolean hasNext() {
        return position < items().size();
    }

    @Override
    public @Nullable Object peek() throws MessageEOFException {
        requireMore();
        return items().get(position);
    }

    @Override
    public void pop() throws MessageEOFException {
        requireMore();
        position++;
    }

    @Override
    public void put(@Nullable Object value) {
        items().add(value instanceof byte[] bytes ? bytes.clone() : ForeignStreams.restoreNull(value));
        stored = null;
    }

    @Override
    public void reset() {
        position = 0;
    }

    @Override
    public void clearBody() {
        items = null;
        stored = null;
        raw = false;
        clearStreamed();
        position = 0;
    }

    @Override
    boolean isWritten() {
        return !items().isEmpty();
    }

    @Override
    public boolean hasBody() {
        return isStreamed() || !items().isEmpty();
    }

    @Override
    public StreamBody copy() {
        StreamBody copy =
                sharingStreamed(new StreamBody(headers().copy(), properties().copy(), stored));
        copy.raw = raw;
        if (stored == null && items != null) {
            copy.items = new ArrayList<>(items);
        }
        return copy;
    }

    @Override
    BodyKind kind() {
        return raw || input != null ? BodyKind.BYTES : BodyKind.STREAM;
    }

    @Override
    @Nullable
    String defaultContentType() {
        return kind() == BodyKind.BYTES ? RAW_CONTENT_TYPE : null;
    }

    @Override
    byte[] storedBody() {
        byte[] result = stored;
        if (result == null) {
            WireWriter out = new WireWriter(256);
            TypedValues.writeList(out, items());
            result = out.toByteArray();
            stored = result;
        }
        return result;
    }

    private void requireMore() throws MessageEOFException {
        if (!hasNext()) {
            throw new MessageEOFException("end of the stream message after " + position + " items");
        }
    }

    private List<@Nullable Object> items() {
        List<@Nullable Object> result = items;
        if (result == null) {
            stored = takeLargeBody(stored);
            if (stored == null || stored.length == 0) {
                result = new ArrayList<>();
            } else {
                result = raw ? new ArrayList<>(List.of(stored)) : TypedValues.readList(new WireReader(stored));
            }
            items = result;
        }
        return result;
    }
}
