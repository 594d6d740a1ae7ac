package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Runs the SQL in a message through the datasource that is named like its queue. The first word chooses a {@link Style}. */
@Resource(name = "Validated", lookup = "java:jboss/datasources/Validated", type = DataSource.class)
@Resource(name = "ValidatedXa", lookup = "java:jboss/datasources/ValidatedXa", type = DataSource.class)
@Resource(name = "Plain", lookup = "java:jboss/datasources/Plain", type = DataSource.class)
@Resource(name = "PlainXa", lookup = "java:jboss/datasources/PlainXa", type = DataSource.class)
@Resource(name = "Agroal", lookup = "java:jboss/datasources/Agroal", type = DataSource.class)
public class RestartBean implements MessageListener {
    enum Style {
        THROWS,
        /** Catches a failure, and marks the transaction for rollback. */
        MARKS,
        /** Catches a failure, so that it shows only at the commit. */
        IGNORES,
        /** Persists an order in place of the SQL, which takes a connection only at the commit. */
        PERSISTS
    }

    @Resource
    private MessageDrivenContext context;

    @PersistenceContext
    @SuppressWarnings("NullAway.Init")
    private EntityManager entities;

    @Override
    public void onMessage(Message message) {
        try {
            String[] words = message.getBody(String.class).split(" ", 2);
            Style style = Style.valueOf(words[0]);
            if (style == Style.PERSISTS) {
                entities.persist(new Shop.Order());
            } else {
                String name = ((Queue) message.getJMSDestination()).getQueueName();
                String sql = words[1].replace("REDELIVERED", String.valueOf(message.getJMSRedelivered()));
                execute((DataSource) context.lookup(name), sql, style);
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private void execute(DataSource database, String sql, Style style) {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            if (style == Style.THROWS) {
                throw new EJBException(e);
            } else if (style == Style.MARKS) {
                context.setRollbackOnly();
            }
        }
    }
}
