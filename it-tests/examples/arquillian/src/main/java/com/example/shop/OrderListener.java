package com.example.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Topic;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Ships each order once. The body of an order is its number. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = OrderDesk.ORDERS)
        })
public class OrderListener implements MessageListener {

    @Inject
    private JMSContext jms;

    @Resource(lookup = OrderDesk.SHIPMENTS)
    private Topic shipments;

    @PersistenceContext
    private EntityManager database;

    @Override
    public void onMessage(Message message) {
        long number = Long.parseLong(body(message));
        if (database.find(Shipment.class, number) == null) {
            database.persist(new Shipment(number));
            jms.createProducer().send(shipments, "shipped " + number);
        }
    }

    private static String body(Message message) {
        try {
            return message.getBody(String.class);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
