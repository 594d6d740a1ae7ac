package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.buffer.ProtonBufferUtils;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.Encoder;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Modified;

/**
 * What the {@code modified} outcomes of earlier deliveries have changed in a message [AMQP 1.0 §3.4.5].
 *
 * @param uncountedFailures failed deliveries that raise the header's {@code delivery-count}, but are not attempts
 * @param annotations added to the message's own, or replacing them
 */
public record Modifications(int uncountedFailures, Map<Symbol, Object> annotations) {
    private static final int MAX_BYTES = 16 * 1024;
    private static final Modifications NONE = new Modifications(0, Map.of());

    static Modifications of(StoredMessage stored) {
        return stored instanceof AnnotatedDelivery delivery ? decode(delivery.annotations()) : NONE;
    }

    private static Modifications decode(byte[] encoded) {
        if (encoded.length == 0) {
            return NONE;
        }
        ProtonBuffer in = ProtonBufferAllocator.defaultAllocator().copy(encoded);
        Decoder decoder = CodecFactory.getDefaultDecoder();
        return new Modifications(in.readInt(), decoder.readMap(in, decoder.newDecoderState()));
    }

    /** Adds the changes of an outcome to its message. Throws {@code MESSAGE_TOO_BIG} if they become too large. */
    public static void record(AnnotatedDelivery delivery, Modified outcome) {
        boolean uncounted = outcome.isDeliveryFailed() && outcome.isUndeliverableHere();
        Map<?, Object> given = Objects.requireNonNullElse(outcome.getMessageAnnotations(), Map.of());
        if (given.isEmpty() && !uncounted) {
            return;
        }
        Modifications earlier = decode(delivery.annotations());
        Map<Symbol, Object> merged = new LinkedHashMap<>(earlier.annotations);
        given.forEach((key, value) -> merged.put(Symbol.valueOf(String.valueOf(key)), value));
        merged.keySet().removeIf(BrokerAnnotations::isReserved);
        ProtonBuffer out = new ProtonByteArrayBuffer().writeInt(earlier.uncountedFailures + (uncounted ? 1 : 0));
        Encoder encoder = CodecFactory.getDefaultEncoder();
        encoder.writeMap(out, encoder.newEncoderState(), merged);
        if (out.getReadableBytes() > MAX_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "the annotations that outcomes add to a message",
                    out.getReadableBytes() + " bytes",
                    MAX_BYTES + " bytes");
        }
        delivery.annotate(ProtonBufferUtils.toByteArray(out));
    }
}
