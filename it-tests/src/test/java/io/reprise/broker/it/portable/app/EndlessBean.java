package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.Semaphore;

/** Waits for a kill of the process that sent the message. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/failing/crash")
        })
public class EndlessBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) throws JMSException {
        Received.add(text + " redelivered " + message.getJMSRedelivered() + ", count " + attempt);
        if (message.getLongProperty("process") == ProcessHandle.current().pid()) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
