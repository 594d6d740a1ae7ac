package io.reprise.broker.it.bench;

import jakarta.jms.Message;

/** Counts the messages that it forwards to a queue without a consumer. */
public class RelayingBean extends ForwardingBean {
    static final String TARGET = "bench-forwarded";

    public RelayingBean() {
        super(TARGET);
    }

    @Override
    public void onMessage(Message message) {
        super.onMessage(message);
        ReceiveCounter.INSTANCE.add();
    }
}
