package io.reprise.broker.it.recovery.depot;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.MessageListener;
import jakarta.transaction.UserTransaction;

/** Records scans in eight sessions. Its deliveries have no transaction, so the broker does not see the order of its commits. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "scans"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "8")
        })
@TransactionManagement(TransactionManagementType.BEAN)
public class ScanBean extends DepotBean implements MessageListener {
    @Resource
    UserTransaction transaction;

    @Override
    void process(String text) throws Exception {
        transaction.begin();
        database.persist(Event.of(text));
        transaction.commit();
    }
}
