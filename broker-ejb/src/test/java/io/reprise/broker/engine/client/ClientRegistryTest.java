package io.reprise.broker.engine.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.ClientView;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests that the number of tracked clients is bounded, however many names are used. */
class ClientRegistryTest {
    private final AtomicLong millis = new AtomicLong();
    private final ClientRegistry clients = new ClientRegistry(() -> Instant.ofEpochMilli(millis.incrementAndGet()));

    @Test
    void fullRegistryEvictsTheLongestIdleClient() {
        ClientCounters bound = clients.client("bound", "");
        bound.bound();
        for (int i = 0; i < ClientRegistry.MAX_CLIENTS - 1; i++) {
            clients.client("c" + i, "");
        }
        clients.client("c0", "").stored(1, 0);

        clients.client("one more", "");

        assertThat(clients.list()).hasSize(ClientRegistry.MAX_CLIENTS);
        assertThat(clients.list())
                .extracting(ClientView::name)
                .contains("bound", "c0", "one more")
                .doesNotContain("c1");
        assertThatThrownBy(() -> clients.view("c1")).isInstanceOf(BrokerException.class);
    }

    @Test
    void longNameIsTruncatedAndBlankNameIsNotTracked() {
        clients.client("x".repeat(1_000), "");
        clients.client(" ", "somebody");

        assertThat(clients.list())
                .extracting(ClientView::name)
                .containsExactly("x".repeat(ClientRegistry.MAX_NAME_LENGTH));
    }

    @Test
    void knownUsernameIsKeptWhenALaterCallOmitsIt() {
        clients.client("c", "alice");
        clients.client("c", "");

        assertThat(clients.view("c").username()).isEqualTo("alice");
    }
}
