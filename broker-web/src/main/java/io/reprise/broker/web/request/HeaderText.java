package io.reprise.broker.web.request;

import io.reprise.broker.model.message.Utf8Text;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes header values, which the server exposes as ISO 8859-1 but clients send as UTF-8 [RFC 9110 §5.5]. */
public final class HeaderText {
    private HeaderText() {}

    /** Returns the decoded text, or empty after adding an error to {@code problems} if it is not valid UTF-8. */
    public static Optional<String> decode(String name, String asLatin1, Problems problems) {
        Optional<String> text = Utf8Text.tryDecode(asLatin1.getBytes(StandardCharsets.ISO_8859_1));
        if (text.isEmpty()) {
            problems.addInvalid("header " + name, "bytes that are not UTF-8", "UTF-8");
        }
        return text;
    }
}
