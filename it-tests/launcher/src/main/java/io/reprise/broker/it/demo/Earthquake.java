package io.reprise.broker.it.demo;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import java.io.StringReader;
import java.util.Map;

/**
 * One event in the data set, which covers a week.
 *
 * @param net the code of the network that reported it, such as {@code us}
 * @param type the kind of event, such as {@code earthquake} or {@code quarry blast}
 * @param magnitude the magnitude on the network's scale
 * @param json the original JSON text
 */
record Earthquake(String net, String type, double magnitude, String place, String json) {

    /** Each static call of {@link Json} searches for a provider. */
    private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());

    static Earthquake parse(String line) {
        try (JsonReader reader = READERS.createReader(new StringReader(line))) {
            JsonObject event = reader.readObject();
            return new Earthquake(
                    event.getString("net"),
                    event.getString("type"),
                    event.getJsonNumber("mag").doubleValue(),
                    event.getString("place"),
                    line);
        }
    }

    String topic() {
        return "quakes/" + net + "/" + type + "/" + magnitudeClass();
    }

    String magnitudeClass() {
        if (magnitude >= 5) {
            return "strong";
        }
        if (magnitude >= 4) {
            return "light";
        }
        return magnitude >= 2 ? "minor" : "micro";
    }
}
