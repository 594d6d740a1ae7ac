package io.reprise.broker.web.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookTextTest {
    @Test
    void halfAnEmojiIsPostedAsAReplacementCharacter() {
        WireWriter entries = new WireWriter(16);
        TypedValues.writeMap(entries, Map.of("k\uD83D", "\uDE00v"));
        Message map = Message.to(TopicName.of("a"))
                .body(BodyKind.MAP, entries.toByteArray())
                .build();
        Message text = Message.to(TopicName.of("a")).text("a\uD83D").build();

        assertThat(MessageRequest.body(text)).isEqualTo("a\uFFFD".getBytes(UTF_8));
        assertThat(MessageRequest.body(map)).isEqualTo("{\"k\uFFFD\":\"\uFFFDv\"}".getBytes(UTF_8));
    }
}
