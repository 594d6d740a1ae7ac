package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.message.BodyKind;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Decimal128;
import org.apache.qpid.protonj2.types.Decimal32;
import org.apache.qpid.protonj2.types.Decimal64;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedByte;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.UnsignedShort;
import org.jspecify.annotations.Nullable;

/** The names and value conversions that Qpid JMS uses for Jakarta Messaging over AMQP. */
final class JmsMapping {
    static final Symbol MESSAGE_TYPE = Symbol.valueOf("x-opt-jms-msg-type");
    static final Symbol DESTINATION_TYPE = Symbol.valueOf("x-opt-jms-dest");
    static final Symbol REPLY_TO_TYPE = Symbol.valueOf("x-opt-jms-reply-to");
    static final Symbol DELIVERY_TIME = Symbol.valueOf("x-opt-delivery-time");
    static final Symbol DELIVERY_DELAY = Symbol.valueOf("x-opt-delivery-delay");
    static final String GROUP_ID = "JMSXGroupID";
    static final String GROUP_SEQUENCE = "JMSXGroupSeq";
    static final String SERIALIZED_OBJECT = "application/x-java-serialized-object";

    /** Indexed by the value of {@link #MESSAGE_TYPE}. */
    static final List<BodyKind> MESSAGE_TYPES =
            List.of(BodyKind.NONE, BodyKind.OBJECT, BodyKind.MAP, BodyKind.BYTES, BodyKind.STREAM, BodyKind.TEXT);

    private static final Pattern TYPED_ID =
            Pattern.compile("ID:(AMQP_(?:UUID|ULONG|BINARY|STRING|NO_PREFIX)|REPRISE_BINARY):(.*)", Pattern.DOTALL);

    private JmsMapping() {}

    /** A message id or correlation id as text, from which {@link #idValue} restores its type. */
    static @Nullable String idText(@Nullable Object id) {
        if (id instanceof UUID) {
            return "ID:AMQP_UUID:" + id;
        }
        if (id instanceof UnsignedLong) {
            return "ID:AMQP_ULONG:" + id;
        }
        if (id instanceof Binary binary) {
            return "ID:AMQP_BINARY:" + HexFormat.of().withUpperCase().formatHex(bytes(binary));
        }
        if (id == null) {
            return null;
        }
        return TYPED_ID.matcher(id.toString()).matches() ? "ID:AMQP_STRING:" + id : id.toString();
    }

    static @Nullable Object idValue(@Nullable String text) {
        Matcher typed = TYPED_ID.matcher(text == null ? "" : text);
        if (!typed.matches()) {
            return text;
        }
        try {
            return switch (typed.group(1)) {
                case "AMQP_UUID" -> UUID.fromString(typed.group(2));
                case "AMQP_ULONG" -> UnsignedLong.valueOf(Long.parseUnsignedLong(typed.group(2)));
                case "AMQP_BINARY", "REPRISE_BINARY" ->
                    new Binary(HexFormat.of().parseHex(typed.group(2)));
                default -> typed.group(2);
            };
        } catch (IllegalArgumentException notTyped) {
            return text;
        }
    }

    /** The nearest Jakarta Messaging value, or null if there is none. Unsigned numbers become the next wider type. */
    static @Nullable Object value(@Nullable Object amqp) {
        if (amqp instanceof Binary binary) {
            return bytes(binary);
        }
        if (amqp instanceof UnsignedByte number) {
            return number.shortValue();
        }
        if (amqp instanceof UnsignedShort number) {
            return number.intValue();
        }
        if (amqp instanceof UnsignedInteger number) {
            return number.longValue();
        }
        if (amqp instanceof UnsignedLong number && number.longValue() >= 0) {
            return number.longValue();
        }
        if (amqp instanceof Symbol || amqp instanceof UUID || amqp instanceof UnsignedLong) {
            return amqp.toString();
        }
        boolean decimal = amqp instanceof Decimal32 || amqp instanceof Decimal64 || amqp instanceof Decimal128;
        boolean same = amqp instanceof String
                || amqp instanceof Boolean
                || amqp instanceof Character
                || (amqp instanceof Number && !decimal);
        return same ? amqp : null;
    }

    /** As {@link #value}, for a property, which cannot be a character or bytes. */
    static @Nullable Object propertyValue(@Nullable Object amqp) {
        Object value = value(amqp);
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        return value instanceof Character ? value.toString() : value;
    }

    static byte[] bytes(Binary binary) {
        return binary.getLength() == 0 ? new byte[0] : binary.asByteArray();
    }
}
