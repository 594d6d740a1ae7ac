package io.reprise.broker.it.bench;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Counts messages in a container-managed transaction, for both brokers. Deployment descriptors set its queue. */
public class CountingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        ReceiveCounter.INSTANCE.add();
    }
}
