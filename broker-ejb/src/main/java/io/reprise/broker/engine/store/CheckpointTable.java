package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.ClientSessionRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.KeyBlock;
import io.reprise.broker.model.store.PreparedBranch;
import io.reprise.broker.model.store.PublisherSequence;
import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Upserts and deletes the rows of one checkpoint table in JDBC batches. Hibernate would first query each row's
 * existence, which costs more than the writes when a checkpoint has several hundred rows.
 *
 * <p>The table and its columns are read from the entity's mapping.
 *
 * @param fields the persistent fields, starting with the primary key
 */
record CheckpointTable(String name, List<Field> fields) {
    private static final Map<Class<?>, CheckpointTable> ALL = Stream.<Class<?>>of(
                    Checkpoint.class,
                    EndpointTotal.class,
                    BacklogRow.class,
                    DeliveryNote.class,
                    PublisherSequence.class,
                    ClientSessionRow.class,
                    KeyBlock.class,
                    AckBlock.class,
                    PreparedBranch.class,
                    EntrySegment.class,
                    EntryBlock.class)
            .collect(Collectors.toMap(type -> type, CheckpointTable::fromMapping));

    private static CheckpointTable fromMapping(Class<?> entity) {
        List<Field> fields = Stream.<Class<?>>iterate(entity, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .sorted(Comparator.comparing(field -> !field.isAnnotationPresent(Id.class)))
                .toList();
        fields.forEach(field -> field.setAccessible(true));
        return new CheckpointTable(entity.getAnnotation(Table.class).name(), fields);
    }

    /**
     * @throws IllegalArgumentException if checkpoints do not write entities of this type
     */
    static CheckpointTable of(Class<?> type) {
        CheckpointTable table = ALL.get(type);
        if (table == null) {
            throw new IllegalArgumentException("No derived row: " + type);
        }
        return table;
    }

    void upsert(Connection connection, List<?> rows) throws SQLException {
        executeBatch(connection, upsertSql(), fields.size(), rows);
    }

    /** Deletes rows by key, and skips those that do not exist. */
    void delete(Connection connection, List<?> rows) throws SQLException {
        executeBatch(connection, deleteSql(), keyCount(), rows);
    }

    private void executeBatch(Connection connection, String sql, int parameters, List<?> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (Object row : rows) {

                for (int i = 0; i < parameters; i++) {
                    statement.setObject(i + 1, fields.get(i).get(row));
                }
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot read a row of " + name, e);
        }
    }

    private String upsertSql() {
        return "INSERT INTO " + name + " (" + String.join(", ", columns()) + ") VALUES ("
                + String.join(", ", Collections.nCopies(fields.size(), "?")) + ") ON DUPLICATE KEY UPDATE "
                + columns().stream()
                        .skip(keyCount())
                        .map(column -> column + " = VALUES(" + column + ")")
                        .collect(Collectors.joining(", "));
    }

    private String deleteSql() {
        return "DELETE FROM " + name + " WHERE "
                + columns().stream()
                        .limit(keyCount())
                        .map(column -> column + " = ?")
                        .collect(Collectors.joining(" AND "));
    }

    private int keyCount() {
        return (int) fields.stream()
                .filter(field -> field.isAnnotationPresent(Id.class))
                .count();
    }

    /** Follows the naming strategy in {@code persistence.xml}. */
    private List<String> columns() {
        return fields.stream()
                .map(field -> field.isAnnotationPresent(Column.class)
                        ? field.getAnnotation(Column.class).name()
                        : field.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT))
                .toList();
    }
}
