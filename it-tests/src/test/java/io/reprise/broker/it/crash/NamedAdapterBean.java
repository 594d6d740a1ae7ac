package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Names Artemis's adapter, and forwards each message in a transaction that can halt in the phase that the message names. */
@ResourceAdapter("activemq-ra.rar")
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "in"))
public class NamedAdapterBean implements MessageListener {
    @Inject
    private JMSContext context;

    @Resource(lookup = "java:jboss/TransactionManager")
    private TransactionManager transactions;

    @Resource
    private TransactionSynchronizationRegistry registry;

    @Override
    public void onMessage(Message message) {
        try {
            String phase = message.getBody(String.class);
            context.createProducer().send(context.createQueue("out"), phase);
            CrashPoint.at(CrashPoint.CommitPhase.valueOf(phase)).enlist(transactions, registry);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
