package com.example.shop;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

/** A new MariaDB, prepared by the same scripts as the one in compose.yaml. */
final class ShopDatabase implements AutoCloseable {
    private final EmbeddedMariaDb server = EmbeddedMariaDb.startTemporary();

    ShopDatabase() throws IOException, SQLException {
        execute(Files.readString(Path.of("src/main/database/accounts.sql")));
        execute("USE shop; " + Files.readString(Path.of("src/main/database/tables.sql")));
    }

    Map<String, String> variables() {
        return Map.of(
                "REPRISE_DB_URL", server.jdbcUrl() + "?useServerPrepStmts=true&socketTimeout=30000",
                "REPRISE_DB_USER", "broker",
                "REPRISE_DB_PASSWORD", "change-me",
                "SHOP_DB_URL", server.jdbcUrl("shop"),
                "SHOP_DB_PASSWORD", "change-me-too");
    }

    void execute(String statements) throws SQLException {
        String url = server.jdbcUrl() + "?allowMultiQueries=true";
        try (Connection connection = DriverManager.getConnection(url, server.user(), server.password());
                Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
