package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The message "bad" looks up a stateful helper that cannot be created. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "carts"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "2")
        })
public class CartBean implements MessageListener {
    @Override
    @SuppressWarnings("BanJNDI") // the name is a constant
    public void onMessage(Message message) {
        try {
            if (message.getBody(String.class).equals("bad")) {
                InitialContext.doLookup("java:module/BrokenCart");
            }
        } catch (JMSException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
