package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.Topic;

/** Executes {@link Commands}. It has no transaction, because it waits for replies. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = CommandServlet.COMMANDS),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class CommandBean implements MessageListener {
    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = CommandServlet.REPLIES)
    private Queue queue;

    @Resource(lookup = CommandServlet.EVENTS)
    private Topic topic;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            new Commands(connection.createSession(), queue, topic).execute(message);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
