package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Selects dead letters by their origin. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/cfg/dead"),
            @ActivationConfigProperty(
                    propertyName = "messageSelector",
                    propertyValue = "_AMQ_ORIG_ADDRESS LIKE 'jms.%.cfg.%'")
        })
public class DeadLetterBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) throws JMSException {
        Received.add(text + " dead from " + message.getStringProperty("_AMQ_ORIG_ADDRESS"));
    }
}
