package io.reprise.broker.it.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that no assertion passes because the kit has overlooked the content of a body. */
class MessageBodiesTest extends KitFixture {
    private record Result(String patient, int value, LocalDate day) implements Serializable {
        @Override
        public String toString() {
            return "confidential";
        }
    }

    private static final Result RESULT = new Result("Anna", 42, LocalDate.of(2026, 5, 1));

    private static final class Sample implements Serializable {
        private static final long serialVersionUID = 1;

        final String[] patients = {"Anna"};
        final ArrayList<Sample> related = new ArrayList<>(List.of(this));
    }

    private static final class Outdated implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws IOException {
            throw new InvalidObjectException("an old format");
        }
    }

    private void publish(String kind) throws JMSException {
        JMSProducer producer = context.createProducer().setProperty("JMS_Reprise_Retained", true);
        Topic topic = context.createTopic("lab/1");
        switch (kind) {
            case "text" -> producer.send(topic, "for Anna");
            case "bytes" -> producer.send(topic, "for Anna".getBytes(UTF_8));
            case "map" -> producer.send(topic, Map.<String, Object>of("value", 42, "patient", "Anna"));
            case "record" -> producer.send(topic, RESULT);
            case "cycle" -> producer.send(topic, new Sample());
            default -> {
                StreamMessage stream = context.createStreamMessage();
                stream.writeString("Anna");
                stream.writeInt(42);
                producer.send(topic, stream);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text   | for Anna
            bytes  | for Anna
            map    | {patient=Anna, value=42}
            stream | [Anna, 42]
            record | Result[patient=Anna, value=42, day=2026-05-01]
            cycle  | Sample[patients=[Anna], related=[Sample[…]]]
            """)
    void matchesAndReportsTheContent(String kind, String text) throws JMSException {
        publish(kind);

        assertThatThrownBy(() -> now().withBodyContaining("Anna").wasPublishedTo("lab/1", 0))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("'" + text + "'");
        now().withBody(text).wasPublishedTo("lab/1", 1);
        now().withBodyContaining("Bert").wasPublishedTo("lab/1", 0);
        assertThatThrownBy(() -> now().withBodyContaining("Bert").wasPublishedTo("lab/1"))
                .hasMessageContaining("'" + text + "'");
        assertThat(now().bodies()).containsExactly(text);
        assertThat(now().withBody("Anna").bodies()).isEmpty();
        assertThat(broker.snapshot("lab/1")).contains(text);
    }

    @Test
    void refusesOnlyTheCountsThatDependOnAnUnreadableBody() {
        context.createProducer().send(context.createTopic("lab/1"), new Outdated());
        broker.publish("lab/2", "Anna");

        assertThatThrownBy(() -> now().withBodyContaining("Anna").wasPublishedTo("lab/1", 0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("an old format");
        assertThatThrownBy(now()::bodies).hasMessageContaining("an old format");
        now().withBodyContaining("Anna").wasPublishedTo("lab/*");
        now().withBodyContaining("Anna").wasPublishedTo("lab/2", 1);
        now().wasPublishedTo("lab/*", 2);
    }

    @Test
    void searchesAStreamedBody() throws JMSException {
        BytesMessage scan = context.createBytesMessage();
        scan.setObjectProperty(
                "JMS_AMQ_InputStream", new ByteArrayInputStream(("x".repeat(3_000_000) + "Anna").getBytes(UTF_8)));
        context.createProducer().send(orders, scan);

        now().withBodyContaining("Anna").isQueued();
        assertThat(now().withBodyContaining("Bert").bodies()).isEmpty();
    }

    @Test
    void returnsEachBodyAsItWasSent() throws JMSException {
        publish("record");
        assertThat(now().bodies(Result.class)).containsExactly(RESULT);

        publish("map");

        assertThat(now().withBodyContaining("{").bodies(Map.class))
                .containsExactly(Map.of("patient", "Anna", "value", 42));
        assertThatThrownBy(() -> now().bodies(Result.class))
                .hasMessageContaining("'{patient=Anna, value=42}' is not a");
    }
}
