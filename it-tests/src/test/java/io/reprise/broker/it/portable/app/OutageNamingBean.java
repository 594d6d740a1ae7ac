package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Like {@link PickyBean}, but it names its outages, none of which occurs. Artemis ignores that property. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/failing/naming"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "outageExceptions", propertyValue = "java.net.SocketException")
        })
public class OutageNamingBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) {
        PickyBean.failUnlessGood(text);
    }
}
