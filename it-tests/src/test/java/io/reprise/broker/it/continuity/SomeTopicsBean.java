package io.reprise.broker.it.continuity;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Uses one session, so that the order of deliveries is defined. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "seam.some"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class SomeTopicsBean implements MessageListener {
    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        if (DeliveryRecorder.record("seam.some", message)) {
            context.setRollbackOnly();
        }
    }
}
