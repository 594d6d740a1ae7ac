package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * Follows a message's instructions in one transaction: {@code send=n} sends a message, {@code xa=n} writes to an XA
 * datasource, and {@code last=n} writes to a non-XA (last resource) datasource.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.shop"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "8"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class ShopBean implements MessageListener {
    @Resource
    private MessageDrivenContext context;

    @EJB
    private Shop shop;

    @Override
    public void onMessage(Message message) {
        MessageInstructions instructions = MessageInstructions.recordDelivery("shop", message);
        if (instructions.applies("send")) {
            shop.send(instructions.name());
        }
        if (instructions.applies("xa")) {
            shop.writeXa(instructions.name());
        }
        if (instructions.applies("last")) {
            shop.writeLastResource(instructions.name());
        }
        if (instructions.applies("rollback")) {
            context.setRollbackOnly();
        }
        instructions.execute();
    }
}
