package io.reprise.broker.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.live.EventSource.Event;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code mirror=true} on event streams and WebSockets. */
@Timeout(60)
class MirrorStreamTest {
    private static final String MIRROR = "rest/subscribe?subject=p/*&mirror=true";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Subjects subjects = new Subjects(server.engine());

    @Test
    void eventStreamReportsADeletionAndResumesWithOnlyTheChanges() throws Exception {
        List.of("p/tea", "p/rice", "p/salt").forEach(subject -> subjects.publish(subject, "1"));
        Event deleted;
        try (EventSource events = EventSource.open(server.as("client"), MIRROR)) {
            assertNames(events, "RESET", "SNAPSHOT", "SNAPSHOT", "SNAPSHOT", "LIVE");
            delete("p/tea");
            deleted = next(events);
        }
        delete("p/rice");

        assertThat(deleted.data()).isEqualTo("{\"subject\":\"p/tea\",\"message_type\":\"DELETED\"}");
        try (EventSource events = EventSource.open(server.as("client"), MIRROR, "Last-Event-ID", deleted.id())) {
            assertThat(next(events).data()).contains("DELETED", "p/rice");
            assertNames(events, "LIVE");
        }
    }

    @Test
    void streamWithoutTheOptionGetsNoDeletion() throws Exception {
        subjects.publish("p/tea", "1");
        try (EventSource events = EventSource.open(server.as("client"), "rest/subscribe?subject=p/*&mirror=false")) {
            assertNames(events, "SNAPSHOT", "LIVE");
            delete("p/tea");
            subjects.publish("p/rice", "2");

            assertNames(events, "UPDATE");
        }
    }

    @Test
    void socketResumesWithTheDeletionsThatItMissed() throws Exception {
        subjects.publish("p/tea", "1");
        String position;
        try (SocketClient socket = SocketClient.open(server.as("client"), "")) {
            socket.send("{'type':'subscribe','subject':'p/*','mirror':true}");
            assertThat(socket.nextEvent().getString("status")).isEqualTo("RESET");
            assertThat(socket.nextEvent().getString("content")).isEqualTo("1");
            position = socket.nextEvent().getString("position");
        }
        delete("p/tea");

        try (SocketClient socket = SocketClient.open(server.as("client"), "")) {
            socket.send("{'type':'subscribe','subject':'p/*','mirror':true,'position':'" + position + "'}");
            JsonObject deleted = socket.nextEvent();

            assertThat(Stream.of("type", "message_type", "subject").map(deleted::getString))
                    .containsExactly("message", "DELETED", "p/tea");
            assertThat(socket.nextEvent().getString("status")).isEqualTo("LIVE");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'subject':'a','history':2       | with history
            'subject':'a','epoch':1,'seq':1 | epoch or seq
            'subject':'a','position':'17'   | position of a mirror
            'subject':'p/*'                 | unsubscribe first
            """)
    void socketRefusesWhatContradictsAMirror(String fields, String detail) throws Exception {
        try (SocketClient socket = SocketClient.open(server.as("client"), "")) {
            socket.send("{'type':'subscribe','subject':'p/*'}");
            socket.next();

            socket.send("{'type':'subscribe','mirror':true," + fields + "}");

            assertThat(socket.next().getString("detail")).contains(detail);
        }
    }

    private void delete(String subject) {
        subjects.live().deleteSnapshot(TopicName.of(subject));
    }

    private static void assertNames(EventSource events, String... names) throws IOException {
        for (String name : names) {
            assertThat(next(events).name()).isEqualTo(name);
        }
    }

    private static Event next(EventSource events) throws IOException {
        Event event = events.next();
        return event.name().equals("ALIVE") ? next(events) : event;
    }
}
