package io.reprise.broker.web.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.web.HttpServer;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.sse.InboundSseEvent;
import jakarta.ws.rs.sse.SseEventSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads a stream with RESTEasy's client, which passes comments and events without data to its listener. */
class RestClientTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Subjects subjects = new Subjects(server.engine());

    @Test
    void listenerThatSkipsCommentsGetsOnlyNamedEventsFromAQuietStream() throws Exception {
        assertThat(eventsOfAQuietStream(""))
                .filteredOn(event -> event.getComment() == null)
                .extracting(InboundSseEvent::getName)
                .containsExactly("LIVE", "UPDATE");
    }

    @Test
    void everyEventOfAMirrorHasAName() throws Exception {
        assertThat(eventsOfAQuietStream("&mirror=true"))
                .extracting(InboundSseEvent::getName)
                .containsOnly("ALIVE", "RESET", "LIVE", "UPDATE");
    }

    private List<InboundSseEvent> eventsOfAQuietStream(String options) throws Exception {
        List<InboundSseEvent> events = new CopyOnWriteArrayList<>();
        var user = server.as("client");
        ClientRequestFilter login = request -> request.getHeaders().add("Authorization", user.authorization());
        try (Client client = ClientBuilder.newClient().register(login);
                SseEventSource source = SseEventSource.target(
                                client.target(user.root() + "rest/subscribe?subject=/a" + options))
                        .build()) {
            source.register(events::add);
            source.open();
            await().until(() -> events.stream().anyMatch(event -> "LIVE".equals(event.getName())));
            int beforeThePause = events.size();

            subjects.publish("/b", "1", "2");
            server.engine().advance(Duration.ofSeconds(19));
            await().until(() -> events.size() > beforeThePause);
            subjects.publish("/a", "142");
            await().until(() -> events.stream().anyMatch(event -> "UPDATE".equals(event.getName())));
            server.undeploy();
        }
        return events;
    }
}
