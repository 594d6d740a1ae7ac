package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.BodyKind;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/** Artemis's three properties that stream the body of a bytes or stream message. They are actions, and are not stored. */
final class StreamProperties {
    static final String INPUT = "JMS_AMQ_InputStream";
    private static final String OUTPUT = "JMS_AMQ_OutputStream";
    private static final String SAVE = "JMS_AMQ_SaveStream";

    /** Artemis closes the output only after a large message, and this is its default minimum for one. */
    private static final int CLOSES_FROM_BYTES = 100 * 1024;

    private StreamProperties() {}

    /** Performs the action and returns true if the name is that of a stream property. */
    static boolean apply(JmsMessage message, @Nullable String name, @Nullable Object value) throws JMSException {
        if (INPUT.equals(name)) {
            setInput(message, require(InputStream.class, INPUT, value));
            return true;
        }
        if (name != null && (name.equals(OUTPUT) || name.equals(SAVE))) {
            save(message, name, require(OutputStream.class, name, value));
            return true;
        }
        return false;
    }

    private static <T> T require(Class<T> type, String name, @Nullable Object value) throws MessageFormatException {
        if (!type.isInstance(value)) {
            throw new MessageFormatException("property " + name + ": "
                    + (value == null ? "null" : "a " + value.getClass().getName()) + "; allowed: a " + type.getName());
        }
        return type.cast(Objects.requireNonNull(value));
    }

    private static void setInput(JmsMessage message, InputStream stream) throws JMSException {
        if (message.isReadOnlyProperties() && message.isReadOnlyBody()) {
            throw new MessageNotWriteableException(
                    "Cannot set " + INPUT + " on a received message. To read its body, set " + SAVE);
        }
        message.clearBody();
        ((MessageFacade) message.getFacade()).input = new InputBody(stream);
    }

    private static void save(JmsMessage message, String name, OutputStream out) throws JMSException {
        MessageFacade facade = (MessageFacade) message.getFacade();
        if (!message.isReadOnlyBody() || facade.input != null) {
            throw new jakarta.jms.IllegalStateException(name + " can be set only on a received message");
        }
        if (facade.kind() != BodyKind.BYTES) {
            throw new MessageFormatException(
                    name + " cannot save the typed items of a stream message; read them instead");
        }
        try {
            InputStream body =
                    facade.largeBody == null ? new ByteArrayInputStream(facade.storedBody()) : facade.largeBody.open();
            long length = body.transferTo(out);
            out.flush();
            if (length >= CLOSES_FROM_BYTES) {
                out.close();
            }
        } catch (BrokerException e) {
            throw facade.headers().context.exceptionOf(e);
        } catch (IOException e) {
            throw JmsExceptionSupport.create("Writing to " + name + " failed: " + e, e);
        }
    }
}
