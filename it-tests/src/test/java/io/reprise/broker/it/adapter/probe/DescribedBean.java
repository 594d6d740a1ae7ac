package io.reprise.broker.it.adapter.probe;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean without annotations, configured by ejb-jar.xml and jboss-ejb3.xml. */
public class DescribedBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MessageInstructions.recordDelivery("described", message).execute();
    }
}
