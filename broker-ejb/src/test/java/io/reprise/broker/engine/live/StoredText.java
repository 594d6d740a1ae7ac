package io.reprise.broker.engine.live;

import io.reprise.broker.model.message.MessageCodec;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The number that a model run wrote as the text of a stored message. */
record StoredText(int number) {
    static StoredText of(LiveEngineFixture fixture, long msgId) {
        byte[] content = Objects.requireNonNull(fixture.reader.read(msgId)).content();
        return new StoredText(
                Integer.parseInt(new String(MessageCodec.decode(content).body(), StandardCharsets.UTF_8)));
    }
}
