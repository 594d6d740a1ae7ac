package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** {@link ShopBean} with batches. It also records each message's transaction. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.batch"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxMessagesPerTransaction", propertyValue = "10"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class BatchShopBean extends ShopBean implements MessageListener {
    @Resource
    private TransactionSynchronizationRegistry transactions;

    @Override
    public void onMessage(Message message) {
        if (transactions.getResource(BatchShopBean.class) == null) {
            transactions.putResource(BatchShopBean.class, true);
            ProbeLog.add("transaction begins");
        }
        super.onMessage(message);
    }
}
