package io.reprise.broker.it.console;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Fails on tsunami warnings until they are dead-lettered, and accepts them once they have been retried. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "earthquake-alerts"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "quakes/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "2")
        })
public class AlertBean implements MessageListener {
    private static final Map<String, Integer> DELIVERIES = new ConcurrentHashMap<>();

    @Override
    public void onMessage(jakarta.jms.Message message) {
        try (JsonReader reader = Json.createReader(new StringReader(message.getBody(String.class)))) {
            JsonObject earthquake = reader.readObject();
            if (earthquake.getInt("tsunami") == 1
                    && DELIVERIES.merge(earthquake.getString("id"), 1, Integer::sum) <= 2) {
                throw new IllegalStateException("No tsunami warning centre for " + earthquake.getString("place"));
            }
        } catch (JMSException unreadable) {
            throw new IllegalArgumentException(unreadable);
        }
    }
}
