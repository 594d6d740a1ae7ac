package io.reprise.broker.it.move;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;

/** Durable subscribers whose selectors Reprise stores in another spelling than Artemis. Each notes its messages under its class's name. */
public abstract class SubscriberBean {

    public void onMessage(Message message) {
        try {
            ShopServlet.note(getClass().getSimpleName(), message.getStringProperty("number"));
        } catch (IOException | JMSException e) {
            throw new EJBException(e);
        }
    }
}
