package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.Nullable;

/** Sends each body to another queue in the delivery's transaction. */
public abstract class ForwardingBean implements MessageListener {
    private final String targetQueue;

    @Resource(name = "jms/factory")
    private ConnectionFactory factory;

    private @Nullable Destination target;

    ForwardingBean(String targetQueue) {
        this.targetQueue = targetQueue;
    }

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            if (target == null) {
                target = context.createQueue(targetQueue);
            }
            context.createProducer().send(target, message.getBody(byte[].class));
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }
}
