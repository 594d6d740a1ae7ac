package io.reprise.broker.it.trace;

import static java.util.Objects.requireNonNull;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.Nullable;

/** Sends a new message for each one that it receives. Its application does not use CDI. */
@MessageDriven(activationConfig = {@ActivationConfigProperty(propertyName = "destination", propertyValue = "booked")})
public class ShippingBean implements MessageListener {
    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private @Nullable ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = requireNonNull(factory).createContext()) {
            context.createProducer().send(context.createQueue("shipped"), "parcel");
        }
    }
}
