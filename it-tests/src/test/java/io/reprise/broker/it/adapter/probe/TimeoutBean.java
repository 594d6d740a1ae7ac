package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** A bean with a transaction timeout of one second. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.timeout"),
            @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class TimeoutBean implements MessageListener {
    @Resource
    private TransactionSynchronizationRegistry transactions;

    @Override
    public void onMessage(Message message) {
        MessageInstructions instructions = MessageInstructions.recordDelivery("timeout", message);
        if (instructions.applies("late")) {
            transactions.registerInterposedSynchronization(new OutcomeRecorder(instructions.name()));
            instructions.execute();
            ProbeLog.add("timeout " + instructions.name() + " came back");
        }
    }

    private record OutcomeRecorder(String name) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            ProbeLog.add(
                    "timeout " + name + (status == Status.STATUS_ROLLEDBACK ? " rolled back" : " status " + status));
        }
    }
}
