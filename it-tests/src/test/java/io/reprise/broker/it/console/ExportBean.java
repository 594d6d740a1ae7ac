package io.reprise.broker.it.console;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.concurrent.Semaphore;

/**
 * Hangs on the message "hang" until its other session receives another one, and reports an outage at the first delivery of "outage". It takes
 * only messages without a correlation id.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "exports"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "JMSCorrelationID IS NULL"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "2"),
            @ActivationConfigProperty(propertyName = "outageExceptions", propertyValue = "java.net.SocketException"),
            @ActivationConfigProperty(propertyName = "failurePauseInterval", propertyValue = "PT1H")
        })
public class ExportBean implements MessageListener {
    private static final Semaphore ANSWERS = new Semaphore(0);

    @Override
    public void onMessage(jakarta.jms.Message message) {
        try {
            if (message.getBody(String.class).contains("hang")) {
                ANSWERS.acquireUninterruptibly();
            } else if (message.getBody(String.class).contains("outage") && !message.getJMSRedelivered()) {
                throw new UncheckedIOException(new ConnectException("refused"));
            } else {
                ANSWERS.release();
            }
        } catch (JMSException unreadable) {
            throw new IllegalArgumentException(unreadable);
        }
    }

    /** Ends a hang that a failed test has left. Undeployment would wait for it, and block every later deployment on the server. */
    @WebListener
    public static class ReleaseAtUndeployment implements ServletContextListener {
        @Override
        public void contextDestroyed(ServletContextEvent event) {
            ANSWERS.release();
        }
    }
}
