package com.example.lab;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.Map;

/** Answers a request for the limit of a test. It writes no rows. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "limits"))
public class Limits implements MessageListener {
    private static final Map<String, String> LIMITS = Map.of("glucose", "100", "sodium", "145");

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory broker;

    @Override
    public void onMessage(Message request) {
        try (JMSContext jms = broker.createContext()) {
            jms.createProducer().send(request.getJMSReplyTo(), LIMITS.get(request.getBody(String.class)));
        } catch (InvalidDestinationRuntimeException e) {
            // The requester has stopped waiting.
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
