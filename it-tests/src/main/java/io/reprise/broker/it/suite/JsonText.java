package io.reprise.broker.it.suite;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReaderFactory;
import java.io.StringReader;
import java.util.Map;

/** Reads JSON that holds a message, which may be longer than Parsson's default limit of 15,000,000 characters. */
final class JsonText {
    private static final JsonReaderFactory READERS =
            Json.createReaderFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

    private JsonText() {}

    static JsonObject object(String text) {
        return READERS.createReader(new StringReader(text)).readObject();
    }
}
