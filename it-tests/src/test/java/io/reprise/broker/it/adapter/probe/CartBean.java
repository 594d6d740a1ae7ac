package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The message "bad" asks CDI for a stateful helper that cannot be created. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "carts"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "2")
        })
public class CartBean implements MessageListener {
    @Inject
    @SuppressWarnings("NullAway.Init")
    private Instance<BrokenCart> carts;

    @Override
    public void onMessage(Message message) {
        try {
            if (message.getBody(String.class).equals("bad")) {
                carts.destroy(carts.get());
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
