package io.reprise.broker.ra.amqp.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.ra.amqp.message.Sections.Span;
import io.reprise.broker.ra.jms.message.InboundMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.codec.DecodeException;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** An AMQP body as other protocols see it. {@code shared} lists, in order, its ranges of the AMQP message. */
record MappedBody(BodyKind kind, byte[] bytes, @Nullable String contentType, List<Span> shared) {
    /** Decoded items take many times their encoded size, so longer maps and lists stay encoded. */
    private static final int MAX_ITEMS = 100_000;

    private static final Pattern TEXTUAL = Pattern.compile(
            "(?i)(text/[^;]+|application/([^;]+\\+)?(json|xml|xml-dtd|javascript|ecmascript))\\s*(;.*)?");

    private static final Pattern UTF8_CHARSET = Pattern.compile("(?i)utf-?8|us-ascii");

    static MappedBody of(Sections message) {
        List<Span> values = message.bodyValues();
        String contentType = message.properties().getContentType();
        if (message.hasDataBody()) {
            return binary(message);
        }
        if (values.isEmpty() || (values.size() == 1 && message.isNull(values.get(0)))) {
            BodyKind kind = declaredKind(message).orElse(BodyKind.NONE);
            return new MappedBody(
                    kind,
                    new byte[0],
                    kind == BodyKind.TEXT ? InboundMessages.NULL_TEXT_CONTENT_TYPE : contentType,
                    List.of());
        }
        Span value = values.get(0);
        if (values.size() > 1) {
            return encoded(message);
        }
        if (message.isBinary(value)) {
            return binary(message);
        }
        if (message.isString(value)) {
            MappedBody text = joined(message, BodyKind.TEXT, contentType, List.of(message.content(value)));
            if (!text.isUtf8()) {
                throw new DecodeException("the body is a string, but not UTF-8");
            }
            return text;
        }
        boolean compound = message.isMap(value) || message.isList(value);
        return compound && message.itemCount(value) <= MAX_ITEMS ? compound(message, value) : encoded(message);
    }

    private static Optional<BodyKind> declaredKind(Sections message) {
        return message.annotation(JmsMapping.MESSAGE_TYPE) instanceof Byte code
                        && code >= 0
                        && code < JmsMapping.MESSAGE_TYPES.size()
                ? Optional.of(JmsMapping.MESSAGE_TYPES.get(code))
                : Optional.empty();
    }

    private static MappedBody binary(Sections message) {
        String contentType = message.properties().getContentType();
        BodyKind kind = JmsMapping.SERIALIZED_OBJECT.equals(contentType) ? BodyKind.OBJECT : BodyKind.BYTES;
        MappedBody body = joined(
                message,
                kind,
                contentType,
                message.bodyValues().stream().map(message::content).toList());
        boolean text = declaredKind(message)
                .map(BodyKind.TEXT::equals)
                .orElseGet(() -> isLabelledAsText(message.properties()));
        return text && body.isUtf8() ? new MappedBody(BodyKind.TEXT, body.bytes, contentType, body.shared) : body;
    }

    private static boolean isLabelledAsText(Properties fields) {
        String contentType = fields.getContentType();
        return contentType != null
                && TEXTUAL.matcher(contentType).matches()
                && BodyLabels.charset(contentType).stream().allMatch(UTF8_CHARSET.asMatchPredicate())
                && !BodyLabels.isCoding(fields.getContentEncoding());
    }

    private static MappedBody compound(Sections message, Span compound) {
        List<@Nullable Object> values = new ArrayList<>();
        List<Span> shared = new ArrayList<>();
        for (Span item : message.items(compound)) {
            Object value = message.isScalar(item) ? JmsMapping.value(message.decode(item)) : null;
            if (value == null && !message.isNull(item)) {
                return encoded(message);
            }
            values.add(value);
            if (message.isString(item) || message.isBinary(item)) {
                shared.add(message.content(item));
            }
        }
        WireWriter out = new WireWriter(compound.length());
        if (message.isList(compound)) {
            TypedValues.writeList(out, values);
        } else {
            Map<String, @Nullable Object> entries = namedEntries(values);
            if (entries.size() * 2 != values.size()) {
                return encoded(message);
            }
            TypedValues.writeMap(out, entries);
        }
        return new MappedBody(
                message.isList(compound) ? BodyKind.STREAM : BodyKind.MAP,
                out.toByteArray(),
                message.properties().getContentType(),
                shared);
    }

    private static Map<String, @Nullable Object> namedEntries(List<@Nullable Object> keysAndValues) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            if (keysAndValues.get(i) instanceof String name) {
                entries.put(name, keysAndValues.get(i + 1));
            }
        }
        return entries;
    }

    private static MappedBody encoded(Sections message) {
        return joined(message, BodyKind.BYTES, BodyLabels.AMQP_SECTIONS, List.of(message.bodySections()));
    }

    private static MappedBody joined(Sections message, BodyKind kind, @Nullable String contentType, List<Span> parts) {
        ByteBuffer body =
                ByteBuffer.allocate(parts.stream().mapToInt(Span::length).sum());
        parts.forEach(part -> body.put(message.bytes(), part.start(), part.length()));
        return new MappedBody(kind, body.array(), contentType, parts);
    }

    private boolean isUtf8() {
        return ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), UTF_8);
    }
}
