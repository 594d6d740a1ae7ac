package io.reprise.broker.it.wire;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.qpid.jms.JmsConnectionFactory;

/** A Qpid JMS process that prints its first message and then waits to be killed. Arguments: URI, user, password, queue. */
public final class HoldingConsumer {
    static final String RECEIVED = "received ";

    private HoldingConsumer() {}

    public static void main(String[] arguments) throws IOException {
        try (JMSContext context = new JmsConnectionFactory(arguments[0])
                .createContext(arguments[1], arguments[2], JMSContext.CLIENT_ACKNOWLEDGE)) {
            System.out.println(RECEIVED
                    + context.createConsumer(context.createQueue(arguments[3])).receiveBody(String.class));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
