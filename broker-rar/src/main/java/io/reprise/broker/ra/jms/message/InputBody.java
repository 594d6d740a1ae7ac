package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.VpnSpi;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/** A stream that the application has set as a message's body. The copies of the message share it. Thread-safe. */
public final class InputBody {
    private final AtomicReference<@Nullable InputStream> unread;

    InputBody(InputStream stream) {
        unread = new AtomicReference<>(stream);
    }

    /** Returns the message's stream, or null if its body is of another kind. */
    public static @Nullable InputBody of(JmsMessage message) {
        return ((MessageFacade) message.getFacade()).input;
    }

    /** Reads and closes the stream, and returns the message with that body. Throws a {@code BrokerException} on failure. */
    public Message upload(VpnSpi vpn, Message headers) {
        InputStream stream = unread.getAndSet(null);
        if (stream == null) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "An earlier send has read the message's " + StreamProperties.INPUT + ". Set a new stream");
        }
        try (BodyUpload upload = new BodyUpload(vpn, headers)) {
            try (stream) {
                stream.transferTo(upload);
            }
            return upload.finish();
        } catch (BrokerException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "not sent: reading " + StreamProperties.INPUT + " failed: " + e, e);
        }
    }
}
