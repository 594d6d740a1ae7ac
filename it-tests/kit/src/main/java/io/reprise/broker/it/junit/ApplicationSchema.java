package io.reprise.broker.it.junit;

import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.SharedDatabase;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The schema for the application's tables and the one for their copies, on the broker's database server. */
record ApplicationSchema(String name, String copies, BrokerDatabase access) {
    static ApplicationSchema create() {
        String name = SharedDatabase.newSchema();
        return new ApplicationSchema(name, SharedDatabase.newSchema(), BrokerDatabase.embedded(name));
    }

    /** It is non-XA, so that senders share their transactions too. */
    ApplicationDatasource datasource() {
        return new ApplicationDatasource(
                TestDatabase.DATASOURCE,
                ApplicationDatasource.Kind.LAST_RESOURCE,
                access.url(),
                access.user(),
                access.password());
    }

    /** Drops everything in the schema, and runs the scripts in order. */
    TestDatabase recreate(TestFiles files, List<String> scripts) {
        for (String schema : List.of(name, copies)) {
            // CREATE OR REPLACE DATABASE fails if one table refers to another.
            run(
                    "Emptying the application's schema",
                    "DROP DATABASE %1$s; CREATE DATABASE %1$s CHARACTER SET utf8mb4".formatted(RowCopy.quote(schema)));
        }
        scripts.forEach(script -> run(script, text(script, files.read(script))));
        return new TestDatabase(() -> connect(""), copies);
    }

    private static String text(String script, byte[] content) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString()
                    .replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(script + " is not UTF-8 text", e);
        }
    }

    private void run(String description, String statements) {
        if (statements.isBlank()) {
            return;
        }
        try (Connection connection = connect("&allowMultiQueries=true");
                Statement statement = connection.createStatement()) {
            statement.execute(statements);
        } catch (SQLException e) {
            throw TestDatabase.failure(description, e);
        }
    }

    private Connection connect(String options) throws SQLException {
        return DriverManager.getConnection(access.url() + options, access.user(), access.password());
    }
}
