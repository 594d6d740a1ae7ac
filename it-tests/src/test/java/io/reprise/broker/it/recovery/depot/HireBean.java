package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Another team's bean, which records hires in the same database. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "hires"),
            @ActivationConfigProperty(propertyName = "vpn", propertyValue = "hr")
        })
public class HireBean extends DepotBean implements MessageListener {
    @Override
    void process(String text) {
        database.persist(Event.of(text));
    }
}
