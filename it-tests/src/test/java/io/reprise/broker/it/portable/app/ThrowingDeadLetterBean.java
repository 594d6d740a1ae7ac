package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Throws for a dead letter more often than Artemis's default of ten attempts allows, and then handles it. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/DLQ"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "kind = 'dead'"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(
                    propertyName = "rejectExceptions",
                    propertyValue = "java.lang.NumberFormatException")
        })
public class ThrowingDeadLetterBean extends ConfiguredBean implements MessageListener {
    public static final int FAILURES = 11;
    private static final Map<String, Integer> CALLS = new ConcurrentHashMap<>();

    @Override
    void handle(Message message, String text, int attempt) {
        boolean fails = CALLS.merge(text, 1, Integer::sum) <= FAILURES;
        Received.add("letter " + text + (fails ? " thrown" : " handled"));
        if (fails) {
            throw text.endsWith("rejected") ? new NumberFormatException(text) : new IllegalStateException(text);
        }
    }
}
