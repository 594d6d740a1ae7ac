package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.MessageBuilder;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Determines how a request body becomes a message body: text for {@code text/*}, JSON and XML, bytes (a null
 * {@code charset}) for other types, and no body if the request has neither a body nor a type. Text is decoded with its
 * declared charset, by default UTF-8, and stored as UTF-8. Immutable.
 */
public record PayloadType(
        @Nullable String contentType, @Nullable Charset charset) {
    /** A request body is held in memory, so larger ones are rejected whatever the {@code maxMsgSize}. */
    public static final int MAX_BYTES = LargeBody.MAX_WHOLE_BYTES;

    private static final String HEADER = "header Content-Type";

    public static PayloadType read(MultivaluedMap<String, String> headers, Problems problems) {
        rejectContentEncoding(headers, problems);
        String type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        if (type != null && isEvent(type)) {
            problems.add(
                    ErrorCode.NOT_SUPPORTED,
                    HEADER + ": " + type
                            + " is not supported; allowed: the payload's media type, or application/cloudevents+json in"
                            + " UTF-8 for a single event at /rest/v1");
            return new PayloadType(null, null);
        }
        PayloadType declared = of(HEADER, type, problems);
        if (isUtf8(headers.getFirst(HttpHeaders.CONTENT_ENCODING))
                && declared.charset != null
                && !StandardCharsets.UTF_8.equals(declared.charset)
                && !StandardCharsets.US_ASCII.equals(declared.charset)) {
            problems.addInvalid(HEADER, "'" + type + "' with Content-Encoding: UTF-8", "one charset");
        }
        return declared;
    }

    /** Rejects a {@code Content-Encoding}, because bodies are not decompressed. Solace's connectors send {@code UTF-8} in it. */
    public static void rejectContentEncoding(MultivaluedMap<String, String> headers, Problems problems) {
        String encoding = headers.getFirst(HttpHeaders.CONTENT_ENCODING);
        if (encoding != null && !encoding.equalsIgnoreCase("identity") && !isUtf8(encoding)) {
            problems.add(
                    ErrorCode.NOT_SUPPORTED,
                    "header Content-Encoding: " + encoding
                            + " is not supported in this version; allowed: identity, UTF-8");
        }
    }

    private static boolean isUtf8(@Nullable String encoding) {
        return "UTF-8".equalsIgnoreCase(encoding) || "UTF8".equalsIgnoreCase(encoding);
    }

    private static boolean isEvent(String type) {
        return type.toLowerCase(Locale.ROOT).startsWith("application/cloudevents");
    }

    /** Parses a content type that is not from the request's header. The description names it in errors. */
    public static PayloadType of(String description, @Nullable String type, Problems problems) {
        return type == null ? new PayloadType(null, null) : ofContentType(description, type, problems);
    }

    /** Like {@link #read}, but text is the default, also for the form type that browsers and curl send. */
    public static PayloadType readTextByDefault(MultivaluedMap<String, String> headers, Problems problems) {
        PayloadType declared = read(headers, problems);
        String type = declared.contentType();
        boolean unspecified =
                type == null || type.toLowerCase(Locale.ROOT).startsWith(MediaType.APPLICATION_FORM_URLENCODED);
        return unspecified ? new PayloadType(null, StandardCharsets.UTF_8) : declared;
    }

    private static PayloadType ofContentType(String description, String type, Problems problems) {
        try {
            MediaType media = MediaType.valueOf(type);
            return isText(media) ? ofText(type, media) : new PayloadType(type, null);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
            problems.addInvalid(description, "charset in '" + type + "'", "UTF-8 and the charsets of Java");
        } catch (IllegalArgumentException malformed) {
            problems.addInvalid(description, "'" + type + "'", "a media type");
        }
        return new PayloadType(null, null);
    }

    private static PayloadType ofText(String type, MediaType media) {
        String name = media.getParameters().get(MediaType.CHARSET_PARAMETER);
        Charset charset = name == null ? StandardCharsets.UTF_8 : Charset.forName(name);
        return new PayloadType(type, charset);
    }

    private static boolean isText(MediaType media) {
        String subtype = media.getSubtype().toLowerCase(Locale.ROOT);
        if (media.getType().equalsIgnoreCase("text")) {
            return true;
        }
        return media.getType().equalsIgnoreCase("application")
                && (isJson(subtype) || subtype.equals("xml") || subtype.endsWith("+xml"));
    }

    private static boolean isJson(String subtype) {
        return subtype.equals("json") || subtype.endsWith("+json");
    }

    public boolean isJson() {
        return contentType != null
                && charset != null
                && isJson(MediaType.valueOf(contentType).getSubtype().toLowerCase(Locale.ROOT));
    }

    /** Reads the body into the message. Throws like {@link #readBytes} and {@link #putInto}. */
    public void readInto(MessageBuilder builder, InputStream body, @Nullable String contentLength) {
        putInto(builder, readBytes(body, contentLength));
    }

    /** Returns the type of this content after conversion to UTF-8. */
    public PayloadType inUtf8() {
        return contentType == null || charset == null || charset.equals(StandardCharsets.UTF_8)
                ? this
                : new PayloadType(
                        MediaType.valueOf(contentType).withCharset("UTF-8").toString(), StandardCharsets.UTF_8);
    }

    /** Sets the message's body and content type. Text that is invalid in its charset is an INVALID_PARAMETER. */
    public void putInto(MessageBuilder builder, byte[] content) {
        builder.contentType(contentType);
        if (charset != null) {
            putText(builder, content, isXmlWithoutCharset() ? OriginalEncoding.ofXml(content) : charset);
        } else if (content.length > 0 || contentType != null) {
            builder.body(BodyKind.BYTES, content);
        }
    }

    private boolean isXmlWithoutCharset() {
        MediaType media = contentType == null ? MediaType.TEXT_PLAIN_TYPE : MediaType.valueOf(contentType);
        return media.getSubtype().toLowerCase(Locale.ROOT).endsWith("xml")
                && !media.getParameters().containsKey(MediaType.CHARSET_PARAMETER);
    }

    private void putText(MessageBuilder builder, byte[] content, Charset actual) {
        String text = decode(content, actual);
        if (contentType == null || actual.equals(StandardCharsets.UTF_8)) {
            builder.body(BodyKind.TEXT, content);
            return;
        }
        byte[] utf8 = BodyLabels.forUtf8(text).getBytes(StandardCharsets.UTF_8);
        String storedType = new PayloadType(contentType, actual).inUtf8().contentType();
        OriginalEncoding sent =
                new OriginalEncoding(actual, BodyLabels.declaredEncoding(text).orElse(""), contentType);
        sent.restoring(content, utf8)
                .ifPresentOrElse(
                        original -> builder.body(BodyKind.TEXT, utf8)
                                .contentType(storedType)
                                .envelope(original.toEnvelope()),
                        () -> builder.body(BodyKind.BYTES, content));
    }

    /** Throws MESSAGE_TOO_BIG as soon as the limit is known to be exceeded. {@code contentLength} may be null. */
    public static byte[] readBytes(InputStream body, @Nullable String contentLength) {
        if (contentLength != null && new BigInteger(contentLength).compareTo(BigInteger.valueOf(MAX_BYTES)) > 0) {
            throw tooBig(contentLength + " bytes");
        }
        try {
            byte[] bytes = RequestBodies.read(body, MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw tooBig("more than " + MAX_BYTES + " bytes");
            }
            return bytes;
        } catch (IOException truncated) {
            throw RequestBodies.incomplete();
        }
    }

    private static String decode(byte[] bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException malformed) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "the content",
                    "bytes that are not " + charset.name(),
                    "text in the charset that Content-Type names, UTF-8 if none; or application/octet-stream");
        }
    }

    private static BrokerException tooBig(String actual) {
        return BrokerException.refused(
                ErrorCode.MESSAGE_TOO_BIG, "the request's body", actual, "at most " + MAX_BYTES + " bytes");
    }
}
