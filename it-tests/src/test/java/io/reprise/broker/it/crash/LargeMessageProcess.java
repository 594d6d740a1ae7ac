package io.reprise.broker.it.crash;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.portable.app.PatternStream;
import io.reprise.broker.model.publish.BranchId;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import javax.transaction.xa.XAResource;

/**
 * Runs a broker in a separate JVM. {@code send} commits one stream, prepares another and waits to be killed during a
 * third. {@code receive} commits the prepared one, reads both, and waits to be killed.
 */
final class LargeMessageProcess {
    static final String STALLED = "stalled";
    static final String RECEIVED = "received ";
    static final int SMALL_BYTES = 5_000_000;

    private static final Queue FILES = () -> "files";
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    private LargeMessageProcess() {}

    public static void main(String[] args) throws Exception {
        EmbeddedBroker broker = EmbeddedBroker.start(args[1], args[2], args[3]);
        JMSContext context = broker.connectionFactory().createContext();
        XAJMSContext xa = ((XAConnectionFactory) broker.connectionFactory()).createXAContext();
        if (args[0].equals("send")) {
            send(context, new PatternStream(Integer.parseInt(args[4])));
            xa.getXAResource().start(BRANCH, XAResource.TMNOFLAGS);
            send(xa, new PatternStream(SMALL_BYTES));
            xa.getXAResource().end(BRANCH, XAResource.TMSUCCESS);
            xa.getXAResource().prepare(BRANCH);
            send(context, new SequenceInputStream(new PatternStream(SMALL_BYTES), new InputStream() {
                @Override
                public int read() throws IOException {
                    System.out.println(STALLED);
                    return System.in.read();
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    return read();
                }
            }));
        } else {
            JMSConsumer consumer = context.createConsumer(FILES);
            String first = receive(consumer);
            xa.getXAResource().commit(BRANCH, false);
            System.out.println(RECEIVED + first + ", " + receive(consumer));
            System.in.read();
        }
    }

    private static void send(JMSContext context, InputStream body) throws JMSException {
        BytesMessage message = context.createBytesMessage();
        message.setObjectProperty("JMS_AMQ_InputStream", body);
        context.createProducer().send(FILES, message);
    }

    private static String receive(JMSConsumer consumer) throws JMSException {
        PatternStream.Check check = new PatternStream.Check();
        consumer.receive().setObjectProperty("JMS_AMQ_SaveStream", check);
        return check.toString();
    }
}
