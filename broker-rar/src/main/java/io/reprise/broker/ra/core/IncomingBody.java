package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.core.message.CoreDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.InflaterOutputStream;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.jspecify.annotations.Nullable;

/**
 * The body of a message that comes in chunks or is compressed. Bytes for a queue are streamed to the store, and any other body is
 * collected. After a failure it drops the rest, and reports the failure at the end. Its methods block, and run one at a time on worker
 * threads.
 */
final class IncomingBody {
    private final CoreConnection connection;
    private final ICoreMessage headers;
    private Collected collected = new Collected();
    private @Nullable BodyUpload upload;
    private @Nullable OutputStream in;
    private @Nullable BrokerException failure;

    IncomingBody(CoreConnection connection, ICoreMessage headers) {
        this.connection = connection;
        this.headers = headers;
    }

    static boolean isCompressed(ICoreMessage headers) {
        return Boolean.TRUE.equals(headers.getObjectProperty(ICoreMessage.HDR_LARGE_COMPRESSED));
    }

    /** Any thread. */
    boolean isPersistent() {
        return headers.isDurable();
    }

    /** Returns the bytes that it now holds in memory. */
    int append(byte[] chunk) {
        try {
            if (failure == null) {
                in = in == null ? open() : in;
                in.write(chunk);
            }
        } catch (IOException e) {
            fail(new BrokerException(ErrorCode.PARSE_ERROR, "The compressed body is malformed: " + e.getMessage(), e));
        } catch (BrokerException e) {
            fail(e);
        }
        return heldBytes();
    }

    /** Does not block. */
    int heldBytes() {
        return headers.getHeadersAndPropertiesEncodeSize()
                + (upload == null ? collected.size() : upload.bufferedBytes());
    }

    private OutputStream open() {
        Message empty = headers.getType() == ICoreMessage.BYTES_TYPE ? decode() : null;
        if (empty != null
                && empty.topic().isQueueTopic()
                && empty.deliveryMode().isGuaranteed()) {
            upload = new BodyUpload(connection.vpn(), empty);
        }
        OutputStream body = upload == null ? collected : upload;
        return isCompressed(headers) ? new InflaterOutputStream(body) : body;
    }

    private void fail(BrokerException cause) {
        failure = cause;
        close();
    }

    Message finish(byte[] lastChunk) {
        try {
            append(lastChunk);
            if (failure != null) {
                throw failure;
            }
            return upload == null ? decode() : upload.finish();
        } finally {
            close();
        }
    }

    private Message decode() {
        TopicName topic = connection.addresses.topic(Addresses.Target.of(headers));
        long nowMillis = connection.wire.context().clock().millis();
        return CoreDecoder.decode(headers, collected.toByteArray(), topic, connection.names, nowMillis);
    }

    /** Discards what has not been finished. */
    void close() {
        if (upload != null) {
            upload.close();
        }
        collected = new Collected();
        in = null;
    }

    private final class Collected extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            SessionSends.requireSize(connection, headers, (long) count + length);
            super.write(bytes, offset, length);
        }
    }
}
