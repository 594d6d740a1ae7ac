package io.reprise.broker.web.semp;

import io.reprise.broker.model.message.Utf8Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * An opaque paging cursor that encodes the last name on a page. The next page starts with the first name after it, so
 * concurrent changes neither repeat a row nor skip an unchanged one. Stateless.
 */
final class Cursor {
    private static final String VERSION = "1.";

    private Cursor() {}

    static String encode(String lastName) {
        byte[] name = lastName.getBytes(StandardCharsets.UTF_8);
        return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(name);
    }

    /** Returns the name in a cursor, or null if the cursor is invalid. */
    static @Nullable String decode(String text) {
        // SEMP clients pass the whole cursorQuery back as the cursor.
        String cursor = text.replaceFirst("^cursor=([^&]*).*", "$1");
        if (!cursor.startsWith(VERSION)) {
            return null;
        }
        try {
            byte[] name = Base64.getUrlDecoder().decode(cursor.substring(VERSION.length()));
            return Utf8Text.tryDecode(name)
                    .filter(decoded -> !decoded.isEmpty())
                    .orElse(null);
        } catch (IllegalArgumentException damaged) {
            return null;
        }
    }
}
