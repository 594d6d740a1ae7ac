package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.ra.core.message.CoreEncoder;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveContinuationMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveLargeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to a client: one packet, or for a large message a header and chunks. A body that the engine keeps in chunks is read
 * one part at a time. Created on a worker thread.
 */
final class OutgoingMessage {
    private static final int CHUNK_BYTES = 100 * 1024;

    /** {@link Delivery#NO_TOKEN} if the message is only browsed. */
    final long token;

    final long msgId;
    final long expirationMillis;

    private final CoreMessage headers;
    private final int deliveryCount;
    private final @Nullable BodyCopy stream;
    private final int bodyBytes;
    private final boolean large;
    private final long sizeBytes;
    private ByteBuffer part;
    private int writtenBytes;
    private boolean copied;
    private boolean started;

    OutgoingMessage(StoredMessage stored, CoreEncoder encoder, int minLargeBytes, long nowMillis, Semaphore copySpace) {
        msgId = stored.msgId();
        Message message = stored.message();
        token = stored instanceof Delivery delivery ? delivery.token() : Delivery.NO_TOKEN;
        expirationMillis = stored.expirationMillis();
        headers = encoder.headers(stored, nowMillis);
        deliveryCount = CoreEncoder.deliveryCount(stored);
        stream = canStream(message) ? new BodyCopy(Objects.requireNonNull(message.largeBody()), copySpace) : null;
        part = ByteBuffer.wrap(stream == null ? encoder.usableBody(message) : new byte[0]);
        bodyBytes = stream == null ? part.remaining() : message.bodyLength();
        large = stream != null || bodyBytes > minLargeBytes;
        // A stream holds one part of its own.
        sizeBytes =
                (stream == null ? bodyBytes : 2L * LargeBody.CHUNK_BYTES) + headers.getHeadersAndPropertiesEncodeSize();
    }

    /** Any other body must be converted in one piece. */
    static boolean canStream(Message message) {
        return message.largeBody() != null && message.bodyKind() == BodyKind.BYTES;
    }

    /** Returns the bytes that it holds in memory. */
    long sizeBytes() {
        return sizeBytes;
    }

    int priority() {
        return headers.getPriority();
    }

    boolean isStreamed() {
        return stream != null;
    }

    boolean isStarted() {
        return started;
    }

    boolean isComplete() {
        return started && writtenBytes == bodyBytes;
    }

    /** Whether {@link #nextChunk} must wait for {@link #setPart}. */
    boolean needsPart() {
        return started && !part.hasRemaining();
    }

    /** Whether {@link #first} must wait for {@link BodyCopy#copyChunk}. */
    boolean needsCopy() {
        return isStreamed() && !copied;
    }

    void setCopied(boolean complete) {
        copied = complete;
    }

    /** Returns the body of a message that {@link #isStreamed}. */
    BodyCopy streamedBody() {
        return Objects.requireNonNull(stream);
    }

    void setPart(byte[] bytes) {
        part = ByteBuffer.wrap(bytes);
    }

    /** @param deliveryId the id by which the client acknowledges the message */
    Packet first(long consumerId, long deliveryId) {
        started = true;
        headers.setMessageID(deliveryId);
        if (large) {
            headers.putLongProperty(CoreMessage.HDR_LARGE_BODY_SIZE, bodyBytes);
            return new SessionReceiveLargeMessage(consumerId, headers, bodyBytes, deliveryCount);
        }
        headers.getBodyBuffer().writeBytes(part.array());
        writtenBytes = bodyBytes;
        return new SessionReceiveMessage(consumerId, headers, deliveryCount);
    }

    Packet nextChunk(long consumerId) {
        byte[] chunk = new byte[Math.min(part.remaining(), CHUNK_BYTES)];
        part.get(chunk);
        writtenBytes += chunk.length;
        return new SessionReceiveContinuationMessage(consumerId, chunk, !isComplete(), false);
    }
}
