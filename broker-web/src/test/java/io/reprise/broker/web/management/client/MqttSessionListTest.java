package io.reprise.broker.web.management.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.mqtt.MqttSessionView;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MqttSessionListTest {
    private static final String SESSIONS = "SEMP/v2/monitor/msgVpns/default/mqttSessions?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final List<String> read = new CopyOnWriteArrayList<>();

    /** Has a session for each id with records, except for {@code b}. */
    private final class Listener implements MqttSessions.Provider {
        @Override
        public boolean exists(String vpn, String clientId) {
            return !clientId.equals("b");
        }

        @Override
        public Optional<MqttSessionView> find(String vpn, String clientId) {
            read.add(clientId);
            return Optional.of(new MqttSessionView(clientId, "app", "5", 0, null, "", "", List.of()))
                    .filter(session -> exists(vpn, clientId));
        }

        @Override
        public boolean delete(String vpn, String clientId) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void storeSessions() {
        for (String id : List.of("f", "e", "d", "c", "b", "a")) {
            server.broker()
                    .vpn("default")
                    .commit(new WorkUnit().change(new SessionChange(id, "key", new byte[1])))
                    .orThrow();
        }
    }

    @Test
    void aPageReadsItsOwnSessionsAndTheNextOne() {
        MqttSessions.of(server.broker()).serve(new Listener());

        TestResponse first = server.as("monitor").get(SESSIONS + "count=2");

        assertThat(first.column("mqttSessionClientId")).containsExactly("a", "c");
        assertThat(first.meta().getInt("count")).isEqualTo(5);
        assertThat(read).containsExactly("a", "c", "d");
        assertThat(server.as("monitor").get(SESSIONS + first.nextPage()).column("mqttSessionClientId"))
                .containsExactly("d", "e");
    }

    @Test
    void thereAreNoSessionsWithoutAListener() {
        TestResponse page = server.as("monitor").get(SESSIONS + "count=2");

        assertThat(page.column("mqttSessionClientId")).isEmpty();
        assertThat(page.meta().getInt("count")).isZero();
    }
}
