package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;
import org.jspecify.annotations.Nullable;

/**
 * The body of an ObjectMessage. The object is serialised when it is set. It is deserialised only when the application
 * asks for it, with the calling thread's context class loader, because the adapter's loader cannot see the
 * application's classes [WILDFLY.md 13].
 */
final class ObjectBody extends MessageFacade implements JmsObjectMessageFacade {
    private byte[] serialised;
    private NestedTemporaries temporaries;

    ObjectBody(MessageContext context) {
        this(new MessageHeaders(context), new MessageProperties(), NO_BYTES, NestedTemporaries.NONE);
    }

    ObjectBody(MessageHeaders headers, MessageProperties properties, byte[] serialised, NestedTemporaries temporaries) {
        super(headers, properties);
        this.temporaries = temporaries;
        this.serialised = serialised;
    }

    @Override
    public @Nullable Serializable getObject() throws IOException, ClassNotFoundException {
        if (!hasBody()) {
            return null;
        }
        InputStream bytes = largeBody == null ? new ByteArrayInputStream(serialised) : LargeBodies.open(largeBody);
        try (ObjectInputStream in = new ObjectReader(bytes, headers().context, temporaries)) {
            return (Serializable) in.readObject();
        }
    }

    /** Returns a stand-in for the object that needs none of its classes. */
    Serializable serialized() {
        return new ArtemisObjects.Serialized(largeBody == null ? serialised : largeBody.load(LargeBody.MAX_BYTES));
    }

    @Override
    public void setObject(@Nullable Serializable value) throws IOException {
        clearStreamed();
        if (value == null) {
            serialised = NO_BYTES;
            return;
        }
        if (value instanceof ArtemisObjects.Serialized ready) {
            serialised = ready.bytes;
            return;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        serialised = bytes.toByteArray();
    }

    @Override
    public void clearBody() {
        clearStreamed();
        serialised = NO_BYTES;
        temporaries = NestedTemporaries.NONE;
    }

    @Override
    public boolean hasBody() {
        return serialised.length > 0 || isStreamed();
    }

    @Override
    public ObjectBody copy() {
        return sharingStreamed(new ObjectBody(headers().copy(), properties().copy(), serialised, temporaries));
    }

    /** Returns those of a received body, which keep their meaning when the message is forwarded. */
    NestedTemporaries temporaries() {
        return temporaries;
    }

    @Override
    BodyKind kind() {
        return BodyKind.OBJECT;
    }

    @Override
    byte[] storedBody() {
        return serialised;
    }
}
