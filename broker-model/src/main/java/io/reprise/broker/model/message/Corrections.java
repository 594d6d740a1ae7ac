package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives a message a corrected body, which is UTF-8 and is labelled so.
 *
 * <p>The correction keeps the original's {@link Envelope}, for the fields that only that holds. A protocol whose envelope also describes the
 * body or the properties must therefore look for {@link #EDITED_FROM}.
 */
public final class Corrections {
    /** The property that holds the original's replication group message id. */
    public static final String EDITED_FROM = "RepriseEditedFrom";

    private Corrections() {}

    /** Throws {@code NOT_ALLOWED} if the original is not UTF-8 text. */
    public static Message of(Message original, ReplicationGroupMsgId id, String text) {
        if (!isText(original)) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "Only a message whose body is UTF-8 text can be edited");
        }
        Map<String, Object> properties = new LinkedHashMap<>(original.properties());
        properties.put(EDITED_FROM, id.format());
        return original.toBuilder()
                .properties(properties)
                .contentType(contentType(original.contentType(), text))
                .body(original.bodyKind(), Utf8Text.encode(BodyLabels.forUtf8(text)))
                .envelope(envelope(original.envelope()))
                .build();
    }

    private static boolean isText(Message message) {
        return (message.bodyKind() == BodyKind.TEXT || message.bodyKind() == BodyKind.BYTES)
                && !BodyLabels.AMQP_SECTIONS.equals(message.contentType())
                && Utf8Text.tryDecode(message.body()).isPresent();
    }

    private static @Nullable String contentType(@Nullable String original, String text) {
        return original == null || original.equals(VendorProperty.NULL_TEXT_CONTENT_TYPE)
                ? null
                : BodyLabels.contentTypeForUtf8(original, text);
    }

    /** HTTP's envelope holds only the original's charset, which may lack characters of the correction. */
    private static @Nullable Envelope envelope(@Nullable Envelope original) {
        return original == null || original.protocol() == Envelope.Protocol.HTTP ? null : original;
    }
}
