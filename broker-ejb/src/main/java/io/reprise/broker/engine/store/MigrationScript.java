package io.reprise.broker.engine.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.flywaydb.core.api.CoreMigrationType;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.executor.Context;
import org.flywaydb.core.api.executor.MigrationExecutor;
import org.flywaydb.core.api.resolver.ResolvedMigration;
import org.flywaydb.core.extensibility.MigrationType;
import org.flywaydb.core.internal.jdbc.Results;
import org.jspecify.annotations.Nullable;

/**
 * A SQL migration that can run again after an interruption. MariaDB commits each DDL statement atomically, so a statement that
 * fails because its result exists has been applied and is skipped. The history row is the same as for Flyway's own SQL migrations.
 */
record MigrationScript(String fileName, MigrationVersion version, String text)
        implements ResolvedMigration, MigrationExecutor {
    private static final String FOLDER = "db/migration/reprise/";
    private static final Pattern COMMENT = Pattern.compile("^\\s*--.*$", Pattern.MULTILINE);
    private static final Pattern STATEMENT_END = Pattern.compile(";\\s*$", Pattern.MULTILINE);
    private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+)");
    private static final Pattern COLUMN = Pattern.compile("^ +[a-z]\\w*", Pattern.MULTILINE);
    private static final int TABLE_EXISTS = 1050;

    /** Table already dropped 1051, duplicate column 1060, index 1061 or row 1062, column or index already dropped 1091. */
    private static final Set<Integer> ALREADY_APPLIED = Set.of(1051, 1060, 1061, 1062, 1091);

    static ResolvedMigration load(String fileName) {
        try (InputStream file = MigrationScript.class.getClassLoader().getResourceAsStream(FOLDER + fileName)) {
            if (file == null) {
                throw new IllegalStateException("Missing in the application: " + FOLDER + fileName);
            }
            MigrationVersion version = MigrationVersion.fromVersion(fileName.substring(1, fileName.indexOf("__")));
            return new MigrationScript(fileName, version, new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public List<Results> execute(Context context) throws SQLException {
        try (Statement statement = context.getConnection().createStatement()) {
            for (String sql : statements()) {
                apply(statement, sql);
            }
        }
        return List.of();
    }

    List<String> statements() {
        return STATEMENT_END
                .splitAsStream(COMMENT.matcher(text).replaceAll("").strip())
                .map(String::strip)
                .toList();
    }

    private static void apply(Statement statement, String sql) throws SQLException {
        try {
            statement.execute(sql);
        } catch (SQLException failure) {
            int error = failure.getErrorCode();
            boolean applied =
                    error == TABLE_EXISTS ? hasDeclaredColumns(statement, sql) : ALREADY_APPLIED.contains(error);
            if (!applied) {
                throw failure;
            }
        }
    }

    /** The schema may be shared, so a table of the same name can belong to another application. */
    private static boolean hasDeclaredColumns(Statement statement, String createTable) throws SQLException {
        Matcher table = TABLE.matcher(createTable);
        if (!table.lookingAt()) {
            return false;
        }
        Set<String> existing = new HashSet<>();
        try (ResultSet columns = statement.executeQuery("SHOW COLUMNS FROM " + table.group(1))) {
            while (columns.next()) {
                existing.add(columns.getString(1));
            }
        }
        return COLUMN.matcher(createTable)
                .results()
                .allMatch(column -> existing.contains(column.group().strip()));
    }

    @Override
    public boolean canExecuteInTransaction() {
        return false;
    }

    @Override
    public boolean shouldExecute() {
        return true;
    }

    @Override
    public MigrationVersion getVersion() {
        return version;
    }

    @Override
    public String getDescription() {
        return fileName.substring(fileName.indexOf("__") + 2, fileName.lastIndexOf('.'))
                .replace('_', ' ');
    }

    @Override
    public String getScript() {
        return fileName;
    }

    @Override
    public Integer getChecksum() {
        CRC32 checksum = new CRC32();
        text.lines().forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        return (int) checksum.getValue();
    }

    @Override
    public boolean checksumMatches(@Nullable Integer checksum) {
        return getChecksum().equals(checksum);
    }

    @Override
    public boolean checksumMatchesWithoutBeingIdentical(@Nullable Integer checksum) {
        return false;
    }

    @Override
    public MigrationType getType() {
        return CoreMigrationType.SQL;
    }

    @Override
    public String getPhysicalLocation() {
        return FOLDER + fileName;
    }

    @Override
    public MigrationExecutor getExecutor() {
        return this;
    }
}
