package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Inserts one row per message through an XA datasource, which makes each transaction a two-phase commit. */
public class InsertingBean implements MessageListener {
    static final String DATASOURCE_REFERENCE = "jdbc/orders";
    static final String TABLE = "orders.received";
    static final String INSERT = "INSERT INTO " + TABLE + " (sent) VALUES (?)";

    @Resource(name = DATASOURCE_REFERENCE)
    private DataSource orders;

    @Override
    public void onMessage(Message message) {
        try {
            insertInto(orders);
        } catch (SQLException failure) {
            throw new EJBException(failure);
        }
        ReceiveCounter.INSTANCE.add();
    }

    static void insertInto(DataSource orders) throws SQLException {
        try (Connection connection = orders.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setLong(1, System.currentTimeMillis());
            insert.executeUpdate();
        }
    }
}
