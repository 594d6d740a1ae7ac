package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClosedDatabaseTest {
    /** Readers take any other exception for a damaged message. */
    @Test
    void aReadThatOutlastsTheBrokerFindsTheStoreUnavailable() {
        MariaDbServer server = MariaDbServer.shared();
        Database database = Database.connect(
                server.url(server.newDatabase()), server.user(), server.password(), TestDatabase.OPTIONS);
        VpnStore store = database.openVpn("default", "node");
        store.close();
        database.close();

        assertThatThrownBy(() -> store.readEntry(1)).isInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> store.readEntries(List.of(1L), 1_000)).isInstanceOf(StoreUnavailableException.class);
    }
}
