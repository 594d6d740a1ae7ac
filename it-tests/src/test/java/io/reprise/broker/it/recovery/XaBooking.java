package io.reprise.broker.it.recovery;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** Books orders in XA transactions. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = XaBooking.NAME),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "15")
        })
public class XaBooking implements MessageListener {

    static final String NAME = "recovery_xa";

    @Resource(lookup = "java:jboss/datasources/Shop")
    private DataSource database;

    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        Booking.book(message, database, NAME, context);
    }
}
