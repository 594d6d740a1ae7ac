package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Answers each request with its body, in the delivery's transaction. */
public class ReplyingBean implements MessageListener {
    @Resource(name = "jms/factory")
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(message.getJMSReplyTo(), message.getBody(byte[].class));
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }
}
