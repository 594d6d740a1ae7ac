package io.reprise.broker.it.junit.driver;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message's body. The broker's side lacks the application's classes, so it passes an object on in its serialized form. */
public record Body(Form form, @Nullable Serializable content) implements Serializable {
    public enum Form {
        /** The content is a text, bytes, a map or a list, or null if there is no body. */
        VALUE,
        /** The content is the bytes of a serialized object. */
        SERIALIZED,
        /** The content says why the body cannot be read. */
        UNREADABLE
    }

    /** Says that the kit cannot read a body, and why. */
    public static final class UnreadableException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        UnreadableException(String reason, @Nullable Throwable cause) {
            super("Cannot read the body of a message: " + reason, cause);
        }
    }

    /** @throws UnreadableException if the body is gone or too large, or its class is missing */
    public @Nullable Object value() {
        return switch (form) {
            case VALUE -> content;
            case SERIALIZED -> deserialize((byte[]) Objects.requireNonNull(content));
            case UNREADABLE -> throw new UnreadableException(String.valueOf(content), null);
        };
    }

    /** Returns the {@link #value} as {@link BodyText}. */
    public String text() {
        return BodyText.of(value());
    }

    /** Returns the text for a report, or why there is none. */
    public String describe() {
        try {
            return "'" + BodyText.shortened(text()) + "'";
        } catch (UnreadableException e) {
            return "(" + e.getMessage() + ")";
        }
    }

    private static @Nullable Object deserialize(byte[] bytes) {
        try (ObjectInputStream in = new ApplicationObjects(bytes)) {
            return in.readObject();
        } catch (ClassNotFoundException e) {
            throw new UnreadableException("the test lacks the class of its object, " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            throw new UnreadableException("its object cannot be deserialized: " + e, e);
        }
    }

    private static final class ApplicationObjects extends ObjectInputStream {
        ApplicationObjects(byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes));
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
            try {
                return Class.forName(
                        type.getName(), false, Thread.currentThread().getContextClassLoader());
            } catch (ClassNotFoundException elsewhere) {
                return super.resolveClass(type);
            }
        }
    }
}
