package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Sends a new message to its own queue for each one that it receives, so that commits are always under way. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Loop.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "3")
        })
public class Loop implements MessageListener {
    static final String QUEUE = "loop";

    @Resource(lookup = CommitServlet.FACTORY)
    private ConnectionFactory connections;

    @Override
    public void onMessage(Message message) {
        CommitServlet.send(connections, QUEUE);
    }
}
