package io.reprise.broker.it.ahead;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The class of every {@link BeanKind}. It records each {@link Call}, and then does what the message asks for. */
public class RecordingBean implements MessageListener {

    static final String FACTORY = "java:/jms/RepriseConnectionFactory";
    static final String FOLDER = "folder";
    static final String SERIES = "series";
    static final String NUMBER = "number";
    static final String WORK_MILLIS = "workMillis";
    static final String POISON = "poison";

    /** While a file of this name exists, no call returns. */
    static final String GATE = "gate";

    private static final long GATE_POLL_MILLIS = 5;

    @Resource(name = FOLDER)
    private String folder;

    @Resource(lookup = FACTORY)
    private ConnectionFactory connections;

    @Override
    public void onMessage(Message message) {
        try {
            String queue = ((Queue) message.getJMSDestination()).getQueueName();
            new Call(
                            message.getIntProperty(NUMBER),
                            message.getIntProperty("JMSXDeliveryCount"),
                            ProcessHandle.current().pid(),
                            message.getJMSMessageID())
                    .appendTo(Call.file(Path.of(folder), message.getIntProperty(SERIES), queue));
            work(message.getIntProperty(WORK_MILLIS));
            if (queue.equals(BeanKind.RELAY.queue())) {
                relay(message);
            }
            if (message.getBooleanProperty(POISON)) {
                throw new IllegalArgumentException("This message always fails");
            }
        } catch (JMSException | IOException failure) {
            throw new EJBException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EJBException(interrupted);
        }
    }

    private void work(int millis) throws InterruptedException {
        Thread.sleep(millis);
        while (Files.exists(Path.of(folder, GATE))) {
            Thread.sleep(GATE_POLL_MILLIS);
        }
    }

    private void relay(Message message) throws JMSException {
        try (JMSContext context = connections.createContext()) {
            context.createProducer()
                    .setProperty(SERIES, message.getIntProperty(SERIES))
                    .setProperty(NUMBER, message.getIntProperty(NUMBER))
                    .setProperty(WORK_MILLIS, 0)
                    .send(context.createQueue(BeanKind.RELAYED.queue()), "");
        }
    }
}
