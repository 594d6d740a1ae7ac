package com.example.reports;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Keeps every sample, also those from before its first deployment. {@link ArchiveSetup} creates its queue. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "archive"))
public class Archive implements MessageListener {
    @Resource(lookup = "java:jboss/datasources/Lab")
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement replace = connection.prepareStatement("REPLACE INTO archive VALUES (?)")) {
            replace.setString(1, message.getBody(String.class));
            replace.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
