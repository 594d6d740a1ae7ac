package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.BodyKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.qpid.jms.message.facade.JmsBytesMessageFacade;
import org.jspecify.annotations.Nullable;

/** The body of a BytesMessage. {@link #reset} makes the written bytes readable. */
final class BytesBody extends MessageFacade implements JmsBytesMessageFacade {
    private byte[] bytes;
    private @Nullable ByteArrayOutputStream written;

    BytesBody(MessageContext context) {
        this(new MessageHeaders(context), new MessageProperties(), NO_BYTES);
    }

    BytesBody(MessageHeaders headers, MessageProperties properties, byte[] bytes) {
        super(headers, properties);
        this.bytes = bytes;
    }

    @Override
    public InputStream getInputStream() {
        return largeBody == null ? new ByteArrayInputStream(bytes) : LargeBodies.open(largeBody);
    }

    @Override
    public OutputStream getOutputStream() {
        if (written == null) {
            written = new ByteArrayOutputStream();
            written.writeBytes(bytes);
        }
        return written;
    }

    @Override
    public void reset() {
        if (written != null) {
            bytes = written.toByteArray();
            written = null;
        }
    }

    @Override
    public int getBodyLength() {
        return largeBody == null ? bytes.length : largeBody.length();
    }

    @Override
    public byte[] copyBody() {
        return (largeBody == null ? bytes : LargeBodies.load(largeBody)).clone();
    }

    @Override
    public void clearBody() {
        bytes = NO_BYTES;
        written = null;
        clearStreamed();
    }

    @Override
    boolean isWritten() {
        return storedBody().length > 0;
    }

    @Override
    public boolean hasBody() {
        return isStreamed() || (written == null ? bytes.length : written.size()) > 0;
    }

    @Override
    public BytesBody copy() {
        byte[] content = written == null ? bytes : written.toByteArray();
        return sharingStreamed(new BytesBody(headers().copy(), properties().copy(), content));
    }

    @Override
    BodyKind kind() {
        return BodyKind.BYTES;
    }

    @Override
    byte[] storedBody() {
        reset();
        return bytes;
    }
}
