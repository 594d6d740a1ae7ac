package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Reads large messages, and rolls the first delivery of a stream back. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/queue/scans"))
public class LargeBean implements MessageListener {
    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        try {
            PatternStream.Check check = new PatternStream.Check();
            switch (message.getJMSType()) {
                case "text" -> check.write(message.getBody(String.class).getBytes(StandardCharsets.US_ASCII));
                case "bytes" -> read((BytesMessage) message, check);
                default -> message.setObjectProperty("JMS_AMQ_SaveStream", check);
            }
            if (message.getJMSType().equals("stream") && !message.getJMSRedelivered()) {
                context.setRollbackOnly();
            }
            Received.add(message.getJMSCorrelationID() + " " + check + (message.getJMSRedelivered() ? " again" : ""));
        } catch (JMSException | IOException e) {
            throw new EJBException(e);
        }
    }

    private static void read(BytesMessage message, OutputStream out) throws JMSException, IOException {
        byte[] buffer = new byte[50_000];
        for (int count = message.readBytes(buffer); count > 0; count = message.readBytes(buffer)) {
            out.write(buffer, 0, count);
        }
    }
}
