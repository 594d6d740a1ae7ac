package io.reprise.broker.it.recovery;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** A {@link TimedBean} with one session. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = SerialTimedBean.SINGLE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class SerialTimedBean extends TimedBean implements MessageListener {

    static final String SINGLE = "single";
}
