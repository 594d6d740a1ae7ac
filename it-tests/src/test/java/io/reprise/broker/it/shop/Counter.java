package io.reprise.broker.it.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Counts messages without a lock, as {@code em.find(Account.class, id).count++} does without {@code @Version}. */
public abstract class Counter {
    static final String SERIAL = "serial-counts";
    static final String PARALLEL = "parallel-counts";
    static final String GROUPED = "grouped-counts";

    @Resource(lookup = FaultyShop.DATASOURCE)
    DataSource database;

    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("SELECT total FROM counter")) {
            row.next();
            sql.executeUpdate("UPDATE counter SET total = " + (row.getInt(1) + 1));
        } catch (SQLException e) {
            throw new EJBException(e);
        }
    }
}
