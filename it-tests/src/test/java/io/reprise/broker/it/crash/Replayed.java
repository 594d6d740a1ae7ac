package io.reprise.broker.it.crash;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Writes a row for each replayed message, slowly enough for the replay to last through all faults. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Replayed.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class Replayed implements MessageListener {
    static final String QUEUE = "crash-replayed";
    static final String TOPIC = "crash/replayed";
    static final String STEP = "replayed";

    @Inject
    private EffectTable effects;

    @Override
    public void onMessage(Message message) {
        effects.add(message, STEP);
        if (!Files.exists(LoadFolder.finishing())) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }
}
