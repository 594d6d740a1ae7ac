package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.VendorProperty;
import org.apache.qpid.jms.message.facade.JmsTextMessageFacade;
import org.jspecify.annotations.Nullable;

/** The body of a TextMessage. It is decoded on first read and encoded when the message is sent. */
final class TextBody extends MessageFacade implements JmsTextMessageFacade {
    /** Marks a text message whose text is null. Its stored body is the same as that of an empty text. */
    static final String NULL_CONTENT_TYPE = VendorProperty.NULL_TEXT_CONTENT_TYPE;

    private byte @Nullable [] stored;
    private @Nullable String text;

    TextBody(MessageContext context) {
        this(new MessageHeaders(context), new MessageProperties(), null);
    }

    TextBody(MessageHeaders headers, MessageProperties properties, byte @Nullable [] stored) {
        super(headers, properties);
        this.stored = stored;
    }

    @Override
    public @Nullable String getText() {
        stored = takeLargeBody(stored);
        if (text == null && stored != null) {
            text = MessageText.decode(stored);
        }
        return text;
    }

    @Override
    public void setText(@Nullable String value) {
        text = value;
        clearStreamed();
        stored = null;
    }

    @Override
    public void clearBody() {
        setText(null);
    }

    @Override
    public boolean hasBody() {
        return text != null || stored != null || isStreamed();
    }

    @Override
    public TextBody copy() {
        TextBody copy =
                sharingStreamed(new TextBody(headers().copy(), properties().copy(), stored));
        copy.text = text;
        return copy;
    }

    @Override
    BodyKind kind() {
        return BodyKind.TEXT;
    }

    @Override
    byte[] storedBody() {
        if (stored != null) {
            return stored;
        }
        return text == null ? NO_BYTES : MessageText.encode(text);
    }

    @Override
    @Nullable
    String defaultContentType() {
        return hasBody() ? null : NULL_CONTENT_TYPE;
    }
}
