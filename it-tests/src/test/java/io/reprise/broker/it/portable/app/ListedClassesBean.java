package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Tells {@link ListedClassesServlet} whether it could deserialize each object. */
@JMSDestinationDefinition(
        name = ListedClassesBean.QUEUE,
        interfaceName = "jakarta.jms.Queue",
        destinationName = "listed")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = ListedClassesBean.QUEUE),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class ListedClassesBean implements MessageListener {
    static final String QUEUE = "java:/jms/listed";

    @Override
    public void onMessage(Message message) {
        ListedClassesServlet.BEAN_RESULTS.add(ListedClassesServlet.read(message));
    }
}
