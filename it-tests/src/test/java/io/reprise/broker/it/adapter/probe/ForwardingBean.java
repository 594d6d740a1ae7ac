package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** Sends one output for each input. On the first delivery of "overrun" it sends only after its transaction has timed out. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.forward.in"),
            @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = "3")
        })
public class ForwardingBean implements MessageListener {
    @Resource(lookup = "java:/jms/RepriseJmsXA")
    private ConnectionFactory factory;

    @Resource
    private TransactionSynchronizationRegistry transactions;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            String delivery = message.getBody(String.class) + " #" + message.getIntProperty("JMSXDeliveryCount");
            ProbeLog.add(delivery);
            JMSProducer producer = context.createProducer();
            if (delivery.equals("overrun #1")) {
                transactions.registerInterposedSynchronization(new OpenGate());
                ProbeLog.awaitGate("timed out");
            }
            producer.send(context.createQueue("it.forward.out"), delivery);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class OpenGate implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            ProbeLog.openGate("timed out");
        }
    }
}
