package io.reprise.broker.it.portable.comparison;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** Answers requests. For one that is "slow", it waits for {@link #GO}, and records its work in the same transaction. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "java:/comparison/requests"))
public class ResponderBean implements MessageListener {
    static final Semaphore GO = new Semaphore(0);

    @Inject
    private JMSContext context;

    @Resource(lookup = "java:/comparison/work")
    private Queue work;

    @Override
    public void onMessage(Message request) {
        try {
            if (!request.getBody(String.class).equals("slow")) {
                reply(context, request);
                return;
            }
            if (!request.getJMSRedelivered()) {
                GO.acquireUninterruptibly();
            }
            String outcome = Scenarios.attempt(() -> reply(context, request));
            context.createProducer()
                    .send(
                            work,
                            "call " + request.getIntProperty("JMSXDeliveryCount") + " committed, reply " + outcome
                                    + ", trace " + Scenarios.outcome(() -> request.getStringProperty("X-B3-TraceId")));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    static void reply(JMSContext context, Message request) throws JMSException {
        context.createProducer()
                .setJMSCorrelationID(
                        Objects.requireNonNullElse(request.getJMSCorrelationID(), request.getJMSMessageID()))
                .send(request.getJMSReplyTo(), "re " + request.getBody(String.class));
    }
}
