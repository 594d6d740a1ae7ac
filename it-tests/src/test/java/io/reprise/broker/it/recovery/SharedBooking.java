package io.reprise.broker.it.recovery;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** Books orders in shared transactions. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = SharedBooking.NAME),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "15"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = "java:jboss/datasources/Audit")
        })
public class SharedBooking implements MessageListener {

    /** The name of the application and the schema in docs/recovery.md. */
    static final String NAME = "shop";

    @Resource(lookup = "java:jboss/datasources/Audit")
    private DataSource database;

    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        Booking.book(message, database, NAME, context);
    }
}
