package io.reprise.broker.it.shop.checkout;

import io.reprise.broker.it.shop.app.OrderBean;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Passes orders on to {@link OrderBean}. Its transaction has only the broker, so it runs ahead of its commits [ADR 57]. */
@MessageDriven(
        activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = CheckoutBean.QUEUE))
public class CheckoutBean implements MessageListener {

    public static final String QUEUE = "checkouts";

    @Inject
    @JMSConnectionFactory("java:/jms/RepriseConnectionFactory")
    JMSContext jms;

    @Override
    public void onMessage(Message message) {
        try {
            jms.createProducer().send(jms.createQueue(OrderBean.QUEUE), message.getBody(String.class));
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }
}
