package io.reprise.broker.ra.jms.message;

import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Passes the body of an ObjectMessage between Artemis's client and this one without deserializing it. Each converts a foreign message with
 * {@code setObject(foreign.getObject())}, which fails in a JMS bridge because that cannot load the application's classes.
 */
public final class ArtemisObjects {
    private static final String MESSAGE_CLASS = "org.apache.activemq.artemis.jms.client.ActiveMQObjectMessage";

    private ArtemisObjects() {}

    /** Wraps an ObjectMessage of Artemis so that its object is a {@link Serialized}. Other messages are unchanged. */
    public static Message withSerializedBody(Message message) {
        // WildFly's factories create a subclass.
        Class<?> type = message instanceof ObjectMessage ? message.getClass() : null;
        while (type != null && !type.getName().equals(MESSAGE_CLASS)) {
            type = type.getSuperclass();
        }
        if (type == null) {
            return message;
        }
        Serialized body;
        try {
            body = field(type, "data").get(message) instanceof byte[] bytes ? new Serialized(bytes) : null;
        } catch (ReflectiveOperationException anotherVersion) {
            return message;
        }
        return (Message) Proxy.newProxyInstance(
                ObjectMessage.class.getClassLoader(),
                new Class<?>[] {ObjectMessage.class},
                (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("getObject") ? body : method.invoke(message, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    /** Whether a caller of {@code getObject} only serializes the result, and may get a {@link Serialized}. WildFly opens {@code java.io}. */
    static boolean onlyCopies(Class<?> caller) {
        return caller.getName().equals(MESSAGE_CLASS)
                && ObjectOutputStream.class.getModule().isOpen("java.io", ArtemisObjects.class.getModule());
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** An object's serialized form. Written to a new stream over a byte array, it leaves exactly that form there. */
    static final class Serialized implements Serializable {
        private static final long serialVersionUID = 1L;

        final transient byte[] bytes;

        Serialized(byte[] bytes) {
            this.bytes = bytes;
        }

        /** No public method can undo the description of this class, which the stream has written by now. */
        private void writeObject(ObjectOutputStream out) throws IOException {
            try {
                Object blocks = field(ObjectOutputStream.class, "bout").get(out);
                Field sink = field(blocks.getClass(), "out");
                if (!(sink.get(blocks) instanceof ByteArrayOutputStream target)) {
                    throw new NotSerializableException("The target is not a byte array");
                }
                sink.set(blocks, OutputStream.nullOutputStream());
                target.reset();
                target.writeBytes(bytes);
            } catch (ReflectiveOperationException e) {
                throw new IOException("Cannot pass on a serialized object in this JVM", e);
            }
        }
    }
}
