package io.reprise.broker.it.demo;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Inserts one row for each earthquake, in 15 sessions. Its table has no key on the event, so repeated work would show as a second row. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = EarthquakeRecorder.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "15"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = EarthquakeRecorder.JNDI_NAME)
        })
public class EarthquakeRecorder implements MessageListener {

    public static final String QUEUE = "earthquakes-recorded";
    public static final String TABLE = "demo_earthquake";
    public static final String DATASOURCE = "Earthquakes";

    static final String JNDI_NAME = "java:jboss/datasources/" + DATASOURCE;

    @Resource(lookup = JNDI_NAME)
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO " + TABLE + " (event) VALUES (?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
        } catch (JMSException | SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
