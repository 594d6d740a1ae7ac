package io.reprise.broker.it.bench;

import jakarta.ejb.EJBException;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Records how long after its scheduled send time each message of a {@link PacedSender} arrives. */
public class TimingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            ReceiveCounter.INSTANCE.addTimed(((BytesMessage) message).readLong());
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }
}
