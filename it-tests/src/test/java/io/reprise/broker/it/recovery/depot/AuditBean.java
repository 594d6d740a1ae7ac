package io.reprise.broker.it.recovery.depot;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Takes some of the notes, and writes them through two datasources. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "notes"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "JMSPriority < 9")
        })
public class AuditBean extends DepotBean implements MessageListener {
    @Resource(lookup = "java:jboss/datasources/Audit")
    DataSource audit;

    @Override
    void process(String text) throws SQLException {
        database.persist(Event.of(text));
        try (Connection connection = audit.getConnection();
                Statement insert = connection.createStatement()) {
            insert.execute("INSERT INTO invoice (customer) VALUES ('audit')");
        }
    }
}
