package com.example.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/**
 * Records a sale for each order, and announces it. The order's removal, the row and the announcement commit in one shared
 * transaction, so the bean needs no check for duplicates.
 */
@JMSDestinationDefinition(name = "java:app/jms/orders", interfaceName = "jakarta.jms.Queue", destinationName = "orders")
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/orders"))
public class OrderListener implements MessageListener {

    @Inject
    private JMSContext jms;

    @PersistenceContext
    private EntityManager database;

    @Override
    public void onMessage(Message order) {
        try {
            String item = order.getBody(String.class);
            database.persist(new Sale(item));
            jms.createProducer().send(jms.createTopic("sales"), "sold " + item);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
