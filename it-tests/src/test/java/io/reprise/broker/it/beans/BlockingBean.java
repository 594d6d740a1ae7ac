package io.reprise.broker.it.beans;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.CompletableFuture;

/** Blocks until a bean of its application receives the text {@code release}. */
public class BlockingBean implements MessageListener {
    private static final CompletableFuture<Void> RELEASED = new CompletableFuture<>();

    @Override
    public void onMessage(Message message) {
        try {
            if (message.getBody(String.class).equals("release")) {
                RELEASED.complete(null);
            }
        } catch (JMSException e) {
            throw new IllegalArgumentException(e);
        }
        RELEASED.join();
    }
}
