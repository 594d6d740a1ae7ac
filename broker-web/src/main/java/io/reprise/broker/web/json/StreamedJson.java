package io.reprise.broker.web.json;

import jakarta.json.stream.JsonGenerator;

/** A value that {@link JsonText} writes piece by piece. A tree of a message's body could take a hundred times the body's size. */
public interface StreamedJson {
    /** Writes exactly one JSON value. */
    void writeTo(JsonGenerator out);
}
