package io.reprise.broker.ra.shared;

import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.NamedResource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** An XA datasource that writes the slots of an in-memory store, and commits them at once. */
final class SlotDatabase {
    static final String NAME = "java:/Shop";

    volatile boolean granted = true;
    private final InMemorySlots table;
    private final NamedResource resource = new NamedResource(new ForeignResource(), NAME);

    SlotDatabase(InMemorySlots table) {
        this.table = table;
    }

    DataSource dataSource() {
        return stub(DataSource.class, (method, arguments) -> {
            TestTransactions.manager().getTransaction().enlistResource(resource);
            return stub(Connection.class, (call, unused) -> call.endsWith("Statement") ? statement() : false);
        });
    }

    private PreparedStatement statement() {
        List<Object> values = new ArrayList<>();
        return stub(PreparedStatement.class, (method, arguments) -> switch (method) {
            case "setObject" -> values.add(arguments[1]);
            case "executeQuery" -> stub(ResultSet.class, (call, unused) -> call.equals("next") ? true : "memory");
            case "executeUpdate" -> write(values);
            default -> null;
        });
    }

    private int write(List<Object> values) throws SQLException {
        if (!granted) {
            throw new SQLException("execute command denied", "42000");
        }
        SlotLease lease = new SlotLease(
                new SlotLease.Id((long) values.get(0), 0),
                (long) values.get(1),
                (long) values.get(2),
                (byte[]) values.get(4),
                "",
                "");
        if (!table.write(lease)) {
            return 0;
        }
        table.commit(lease);
        return 1;
    }

    interface Answer {
        @Nullable
        Object to(String method, Object[] arguments) throws Exception;
    }

    static <T> T stub(Class<T> type, Answer answer) {
        return type.cast(Proxy.newProxyInstance(
                SlotDatabase.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer.to(method.getName(), arguments)));
    }
}
