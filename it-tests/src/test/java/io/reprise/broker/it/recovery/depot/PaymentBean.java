package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Books a payment of the form {@code <invoice> <payer>}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "payments"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class PaymentBean extends DepotBean implements MessageListener {

    @Override
    void process(String text) {
        String[] words = text.split(" ", 2);
        database.createQuery("update Invoice set payer = :payer where id = :id")
                .setParameter("payer", words[1])
                .setParameter("id", Long.valueOf(words[0]))
                .executeUpdate();
    }
}
