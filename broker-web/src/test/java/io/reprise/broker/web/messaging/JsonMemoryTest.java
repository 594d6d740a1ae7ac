package io.reprise.broker.web.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.cloudevents.StructuredEvent;
import io.reprise.broker.web.json.BodyJson;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.request.JsonFields;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON with many small values must not become a tree that the memory budget does not count. */
class JsonMemoryTest {
    private static final int VALUES = 100_000;
    private static final String MANY_OBJECTS = "[" + "{},".repeat(VALUES) + "{}]";

    private static Map<String, Object> event(String data) {
        Message message = Message.to(TopicName.of("t"))
                .contentType("application/json")
                .text(data)
                .build();
        return StructuredEvent.write(new CloudEvent(Map.of()), message);
    }

    private static String text(Map<String, ? extends @Nullable Object> json) {
        return new String(JsonText.writeObject(json), StandardCharsets.UTF_8);
    }

    @Test
    void theDataOfAnEventIsWrittenWithoutATree() {
        Map<String, Object> event = event(MANY_OBJECTS);

        assertThat(event.get("data") instanceof Collection).isFalse();
        assertThat(text(event)).endsWith("\"data\":" + MANY_OBJECTS + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.50", "null", "'ü'", "{'a':{'a':[true,false,null]},'b':{'a':1}}"})
    void anyJsonValueIsTheDataOfAnEvent(String quoted) {
        String data = quoted.replace('\'', '"');

        assertThat(text(event(" " + data + "\n"))).endsWith("\"data\":" + data + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "1 2", "1,'a':2", "[1", "{} x", "1e99999999999", "[{'a':1,'b':{},'a':2}]"})
    void malformedDataIsWrittenAsBase64(String data) {
        assertThat(event(data.replace('\'', '"'))).containsKey("data_base64").doesNotContainKey("data");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 990})
    void nestingBeyondTheLimitIsRefusedByName(int arrays) {
        String json = "{\"data\":" + "[".repeat(arrays) + "]".repeat(arrays) + "}";

        assertThatThrownBy(() -> StrictJson.parse(json, "the event"))
                .hasMessageContainingAll("the event", "nested more than 200 deep");
        assertThat(event(json)).containsKey("data_base64");
    }

    @Test
    void nestingUpToTheLimitIsReadAndWritten() {
        String json = "{\"a\":".repeat(200) + "1" + "}".repeat(200);

        assertThat(text(StrictJson.toMap(StrictJson.parse(json, "the event")))).isEqualTo(json);
        assertThat(text(event(json))).endsWith("\"data\":" + json + "}");
    }

    @Test
    void aStreamBodyIsWrittenWithoutATree() {
        WireWriter body = new WireWriter(VALUES);
        TypedValues.writeList(body, Collections.nCopies(VALUES, 7));
        Map<String, @Nullable Object> json = new LinkedHashMap<>();

        BodyJson.put(
                json,
                Message.to(TopicName.of("t"))
                        .body(BodyKind.STREAM, body.toByteArray())
                        .build());

        assertThat(json.get("body") instanceof Collection).isFalse();
        assertThat(text(json)).endsWith("[" + "7,".repeat(VALUES - 1) + "7]}");
    }

    @Test
    void aRequestOrFrameWithTooManyValuesIsRefused() {
        assertThatThrownBy(() -> JsonFields.ofFrame("{\"id\":" + MANY_OBJECTS + "}"))
                .hasMessageContaining("too many JSON values");
    }
}
