package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Records a note. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "notes"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class NoteBean extends DepotBean implements MessageListener {

    @Override
    void process(String text) {
        database.persist(Event.of(text));
    }
}
