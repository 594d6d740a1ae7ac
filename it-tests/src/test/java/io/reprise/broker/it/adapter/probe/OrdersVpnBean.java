package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * Receives in VPN {@code orders}. In the same transaction, {@code xa=n} writes to a database and {@code send=n} sends
 * to another VPN.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.orders"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "8"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "vpn", propertyValue = "orders")
        })
public class OrdersVpnBean implements MessageListener {
    @EJB
    private Shop shop;

    @Override
    public void onMessage(Message message) {
        MessageInstructions instructions = MessageInstructions.recordDelivery("orders", message);
        if (instructions.applies("send")) {
            shop.send(instructions.name());
        }
        if (instructions.applies("xa")) {
            shop.writeXa(instructions.name());
        }
        instructions.execute();
    }
}
