package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Cannot be created until the test clears the records. The message "nested" calls another bean that can never be created. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it/misconfigured"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "1"),
            @ActivationConfigProperty(
                    propertyName = "rejectExceptions",
                    propertyValue = "java.lang.NumberFormatException")
        })
public class MisconfiguredBean implements MessageListener {
    static {
        ProbeLog.add("mistyped");
    }

    @EJB
    private BrokenHelper helper;

    @PostConstruct
    void readSettings() {
        ProbeLog.add("limit " + Integer.parseInt(ProbeLog.lines().contains("mistyped") ? "ten" : "10"));
    }

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            ProbeLog.add("got " + text + " #" + message.getIntProperty("JMSXDeliveryCount"));
            if (text.equals("nested")) {
                helper.help();
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
