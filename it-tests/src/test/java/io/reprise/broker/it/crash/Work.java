package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** Writes a row for each message and forwards a third of them, in the delivery's transaction. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Work.QUEUE),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "crash/work/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "accessType", propertyValue = "non-exclusive"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "" + Work.SESSIONS)
        })
public class Work implements MessageListener {

    static final String QUEUE = "crash-work";
    static final int SESSIONS = 15;
    static final String STEP = "work";

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory connections;

    @Resource(lookup = "java:/TransactionManager")
    private TransactionManager transactions;

    @Resource
    private TransactionSynchronizationRegistry registry;

    @Inject
    private EffectTable effects;

    @Override
    public void onMessage(Message message) {
        try {
            Presentation.record(message);
            LoadMessage work = LoadMessage.of(message);
            stallIfRequested(work, false);
            effects.add(work, STEP, message.getIntProperty("JMSXDeliveryCount"));
            stallIfRequested(work, true);
            if (work.isForwarded()) {
                CrashPoint.forHold().ifPresent(this::enlist);
                forward(work);
            }
        } catch (JMSException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private void stallIfRequested(LoadMessage work, boolean afterDatabase) {
        if (work.isForwarded() && !work.lastResource()) {
            CrashPoint.forStall(afterDatabase).ifPresent(this::enlist);
        }
    }

    private void forward(LoadMessage work) throws JMSException {
        try (JMSContext context = connections.createContext()) {
            context.createProducer().send(context.createQueue(Next.QUEUE), work.toMessage(context));
        }
    }

    private void enlist(CrashPoint crashPoint) {
        crashPoint.enlist(transactions, registry);
    }
}
