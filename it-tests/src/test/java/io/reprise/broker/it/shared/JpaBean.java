package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Shares the non-XA datasource that the server names, and uses it only when Hibernate flushes. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop-jpa"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class JpaBean implements MessageListener {
    @PersistenceContext
    @SuppressWarnings("NullAway.Init")
    private EntityManager entities;

    @Resource(lookup = Shop.FACTORY)
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try {
            Shop.Order order = new Shop.Order();
            order.name = message.getBody(String.class);
            entities.persist(order);
            Shop.send(factory, order.name);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
