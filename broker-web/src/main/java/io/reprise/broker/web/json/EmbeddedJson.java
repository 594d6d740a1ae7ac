package io.reprise.broker.web.json;

import io.reprise.broker.model.json.JsonCursor;
import io.reprise.broker.model.message.MessageText;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.util.Optional;

/** A message's JSON text as a value inside a response. Immutable. */
public final class EmbeddedJson implements StreamedJson {
    private final byte[] utf8;

    private EmbeddedJson(byte[] utf8) {
        this.utf8 = utf8;
    }

    /** Returns empty unless the bytes are one JSON value in UTF-8, without repeated names and not nested too deeply. */
    public static Optional<EmbeddedJson> of(byte[] utf8) {
        try (JsonParser in = JsonCursor.openParser(utf8, 0)) {
            return isValid(in.next(), in) && !in.hasNext() ? Optional.of(new EmbeddedJson(utf8)) : Optional.empty();
        } catch (RuntimeException malformed) { // The parser reports its limits with unrelated exceptions.
            return Optional.empty();
        }
    }

    /** The parser limits the depth of the recursion. */
    private static boolean isValid(Event first, JsonParser in) {
        if (first != Event.START_OBJECT && first != Event.START_ARRAY) {
            in.getValue(); // Throws for a number that is out of range.
            return true;
        }
        DistinctNames names = new DistinctNames();
        for (Event next = in.next(); next != Event.END_OBJECT && next != Event.END_ARRAY; next = in.next()) {
            if (next == Event.KEY_NAME) {
                names.add(in.getString());
            } else if (!isValid(next, in)) {
                return false;
            }
        }
        return !names.hasRepetition();
    }

    @Override
    public void writeTo(JsonGenerator out) {
        try (JsonParser in = JsonCursor.openParser(utf8, 0)) {
            while (in.hasNext()) {
                switch (in.next()) {
                    case START_OBJECT -> out.writeStartObject();
                    case START_ARRAY -> out.writeStartArray();
                    case END_OBJECT, END_ARRAY -> out.writeEnd();
                    case KEY_NAME -> out.writeKey(MessageText.toWellFormed(in.getString()));
                    case VALUE_STRING -> JsonText.write(in.getString(), out);
                    default -> out.write(in.getValue());
                }
            }
        }
    }
}
