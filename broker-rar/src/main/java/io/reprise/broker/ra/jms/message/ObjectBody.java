package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;
import org.jspecify.annotations.Nullable;

/**
 * The body of an ObjectMessage. The object is serialised when it is set. It is deserialised only when the application
 * asks for it, with the calling thread's context class loader, because the adapter's loader cannot see the
 * application's classes [WILDFLY.md 13].
 */
final class ObjectBody extends MessageFacade implements JmsObjectMessageFacade {
    private byte[] serialised;

    ObjectBody(MessageContext context) {
        this(new MessageHeaders(context), new MessageProperties(), NO_BYTES);
    }

    ObjectBody(MessageHeaders headers, MessageProperties properties, byte[] serialised) {
        super(headers, properties);
        this.serialised = serialised;
    }

    @Override
    public @Nullable Serializable getObject() throws IOException, ClassNotFoundException {
        if (!hasBody()) {
            return null;
        }
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        InputStream bytes = largeBody == null ? new ByteArrayInputStream(serialised) : LargeBodies.open(largeBody);
        try (ObjectInputStream in = new Deserializer(bytes, loader)) {
            in.setObjectInputFilter(headers().context.objectFilter());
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
    }

    @Override
    public boolean hasBody() {
        return serialised.length > 0 || isStreamed();
    }

    @Override
    public ObjectBody copy() {
        return sharingStreamed(new ObjectBody(headers().copy(), properties().copy(), serialised));
    }

    @Override
    BodyKind kind() {
        return BodyKind.OBJECT;
    }

    @Override
    byte[] storedBody() {
        return serialised;
    }

    /** Resolves classes with the given loader first, and then in the default way. */
    private static final class Deserializer extends ObjectInputStream {
        private final @Nullable ClassLoader loader;

        Deserializer(InputStream in, @Nullable ClassLoader loader) throws IOException {
            super(in);
            this.loader = loader;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            if (loader != null) {
                try {
                    return Class.forName(description.getName(), false, loader);
                } catch (ClassNotFoundException primitiveOrAbsent) {
                    return super.resolveClass(description);
                }
            }
            return super.resolveClass(description);
        }

        @Override
        protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
            if (loader == null) {
                return super.resolveProxyClass(interfaces);
            }
            Class<?>[] types = new Class<?>[interfaces.length];
            for (int i = 0; i < interfaces.length; i++) {
                types[i] = Class.forName(interfaces[i], false, loader);
            }
            return Proxy.newProxyInstance(loader, types, (proxy, method, arguments) -> null)
                    .getClass();
        }
    }
}
