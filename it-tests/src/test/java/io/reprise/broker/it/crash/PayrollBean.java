package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** Receives in the VPN {@code hr}, and sends to it and to {@code audit} in one transaction. The message says how that ends. */
@JMSDestinationDefinition(name = "java:app/jms/out", interfaceName = "jakarta.jms.Queue", destinationName = "out")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "in"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "31"),
            @ActivationConfigProperty(
                    propertyName = "connectionFactoryLookup",
                    propertyValue = "java:/jms/RepriseVpn/hr")
        })
public class PayrollBean implements MessageListener {
    @Inject
    @JMSConnectionFactory("java:/jms/RepriseVpn/hr")
    private JMSContext hr;

    @Resource(lookup = "java:/jms/RepriseVpn/audit")
    private ConnectionFactory audit;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory defaultFactory;

    @Resource(lookup = "java:app/jms/out")
    private Queue out;

    @Resource(lookup = "java:jboss/TransactionManager")
    private TransactionManager transactions;

    @Resource
    private TransactionSynchronizationRegistry registry;

    @Override
    public void onMessage(Message message) {
        try {
            String instruction = message.getBody(String.class);
            hr.createProducer().send(out, instruction);
            send(audit, instruction);
            if (!message.getJMSRedelivered()) {
                follow(instruction);
            }
        } catch (JMSException | SystemException e) {
            throw new EJBException(e);
        }
    }

    private void follow(String instruction) throws SystemException {
        switch (instruction) {
            case "commit" -> {}
            case "roll-back" -> transactions.setRollbackOnly();
            case "use-default" -> send(defaultFactory, instruction);
            default ->
                CrashPoint.at(CrashPoint.CommitPhase.valueOf(instruction)).enlist(transactions, registry);
        }
    }

    private void send(ConnectionFactory factory, String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(out, text);
        }
    }
}
