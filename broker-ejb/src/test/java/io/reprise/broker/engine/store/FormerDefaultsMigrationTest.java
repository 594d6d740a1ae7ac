package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.format.FormatLevel;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

/** Tests that the endpoints of the releases 1.x keep the defaults that their rows omit. */
class FormerDefaultsMigrationTest {
    private static final String ORDER = "redeliveryDelayOrderEnabled";
    private static final String ARTEMIS_DELAY =
            "{'redeliveryDelayEnabled':true,'source:redeliveryDelayEnabled':'address-setting #'%s}";

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();

    @Test
    void pinsWhatARowOmitsAndWhatADeclarationWouldNowChange() throws SQLException {
        DataSource source =
                new MariaDbDataSource(server.url(schema) + "?user=" + server.user() + "&password=" + server.password());
        SchemaMigration.run(source, false, SchemaMigration.lastVersion(FormatLevel.SIX));
        insert(1, EndpointKind.QUEUE, "{}");
        insert(2, EndpointKind.TOPIC_ENDPOINT, "{}");
        insert(3, EndpointKind.QUEUE, ARTEMIS_DELAY.formatted(",'ingressEnabled':true,'" + ORDER + "':true"));
        insert(4, EndpointKind.QUEUE, ARTEMIS_DELAY.formatted(""));

        SchemaMigration.run(source, false, SchemaMigration.lastVersion(FormatLevel.LATEST));

        assertThat(read(1, EndpointKind.QUEUE))
                .containsAllEntriesOf(EndpointSettings.formerDefaults(EndpointKind.QUEUE));
        assertThat(read(2, EndpointKind.TOPIC_ENDPOINT))
                .containsAllEntriesOf(EndpointSettings.formerDefaults(EndpointKind.TOPIC_ENDPOINT));
        assertThat(read(3, EndpointKind.QUEUE))
                .containsEntry("ingressEnabled", true)
                .containsEntry(ORDER, true);
        assertThat(SettingsJson.readSources(row(3))).containsEntry(ORDER, "administrator");
        assertThat(SettingsJson.readSources(row(4))).doesNotContainKey(ORDER);
    }

    private void insert(long id, EndpointKind kind, String settings) throws SQLException {
        try (Connection connection = server.connect(schema);
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO endpoint (vpn, endpoint_id, kind, name, settings, version, created) VALUES ('v', ?, ?, ?, ?, 1, 0)")) {
            insert.setLong(1, id);
            insert.setString(2, kind.name());
            insert.setString(3, "e" + id);
            insert.setString(4, settings.replace('\'', '"'));
            insert.execute();
        }
    }

    private Map<String, Object> read(long id, EndpointKind kind) throws SQLException {
        return SettingsJson.read(kind, row(id)).toMap();
    }

    private String row(long id) throws SQLException {
        try (Connection connection = server.connect(schema);
                ResultSet row = connection
                        .createStatement()
                        .executeQuery("SELECT settings FROM endpoint WHERE vpn = 'v' AND endpoint_id = " + id)) {
            row.next();
            return row.getString(1);
        }
    }
}
