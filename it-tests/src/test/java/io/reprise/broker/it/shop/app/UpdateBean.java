package io.reprise.broker.it.shop.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Updates the rows that {@link OrderBean} has inserted. */
@MessageDriven(
        activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = UpdateBean.QUEUE))
public class UpdateBean extends ShopBean implements MessageListener {
    public static final String QUEUE = "updates";

    @Override
    public void onMessage(Message message) {
        String[] actionAndId = text(message).split(" ", -1);
        ShopOrder order = lock(actionAndId[1]);
        book(message);
        switch (actionAndId[0]) {
            case "reserve" -> order.reservations++;
            case "time-out" -> order.timeOut();
            case "cancel" -> order.state = ShopOrder.State.CANCELLED;
            default -> throw new IllegalArgumentException("Unknown action: " + actionAndId[0]);
        }
    }
}
