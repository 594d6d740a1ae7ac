package io.reprise.broker.it.shop.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Stores an order, which JPA writes only at the commit, and sends its reservation, its time-out and its mail. */
@MessageDriven(
        activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = OrderBean.QUEUE))
public class OrderBean extends ShopBean implements MessageListener {
    public static final String QUEUE = "orders";
    public static final String BLOCKED_CUSTOMER = "blocked";

    private static final long PAYMENT_TIMEOUT_MILLIS = 2_000;

    @Resource
    MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        ShopOrder order = ShopOrder.parse(text(message));
        book(message);
        database.persist(order);
        jms.createProducer().send(jms.createQueue(UpdateBean.QUEUE), "reserve " + order.id);
        jms.createProducer()
                .setDeliveryDelay(PAYMENT_TIMEOUT_MILLIS)
                .send(jms.createQueue(UpdateBean.QUEUE), "time-out " + order.id);
        jms.createProducer().send(jms.createQueue(MailBean.QUEUE), order.id + " " + order.customer);
        if (order.customer.equals(BLOCKED_CUSTOMER)) {
            context.setRollbackOnly();
        }
    }
}
