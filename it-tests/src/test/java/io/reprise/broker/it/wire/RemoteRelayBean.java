package io.reprise.broker.it.wire;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Moves messages from {@code in} to {@code out} through the pooled factory {@code remote}, with a second resource in each transaction. */
@JMSDestinationDefinition(
        name = "java:/queue/out",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "out",
        resourceAdapter = "remote")
@ResourceAdapter("remote")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "in"),
            @ActivationConfigProperty(propertyName = "useJNDI", propertyValue = "false"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class RemoteRelayBean implements MessageListener {
    /** The system property with a folder. A transaction pauses after the broker's prepare while a file there has its message's name. */
    static final String HOLDS = "test.holds";

    @Resource(lookup = "java:/jms/remote")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/TransactionManager")
    private TransactionManager transactions;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            String text = message.getBody(String.class);
            context.createProducer().send(context.createQueue("out"), text);
            transactions.getTransaction().enlistResource(new Holder(Path.of(System.getProperty(HOLDS), text)));
            if (text.endsWith("7") && !message.getJMSRedelivered()) {
                transactions.setRollbackOnly();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Votes read-only, so that it needs no recovery. */
    record Holder(Path hold) implements XAResource {
        @Override
        public int prepare(Xid xid) throws XAException {
            try {
                if (Files.exists(hold)) {
                    Files.writeString(hold, "prepared");
                }
            } catch (IOException e) {
                throw new XAException(XAException.XAER_RMERR);
            }
            while (Files.exists(hold)) {
                LockSupport.parkNanos(10_000_000);
            }
            return XA_RDONLY;
        }

        @Override
        public void start(Xid xid, int flags) {}

        @Override
        public void end(Xid xid, int flags) {}

        @Override
        public void commit(Xid xid, boolean onePhase) {}

        @Override
        public void rollback(Xid xid) {}

        @Override
        public void forget(Xid xid) {}

        @Override
        public Xid[] recover(int flags) {
            return new Xid[0];
        }

        @Override
        public boolean isSameRM(XAResource other) {
            return false;
        }

        @Override
        public int getTransactionTimeout() {
            return 0;
        }

        @Override
        public boolean setTransactionTimeout(int seconds) {
            return false;
        }
    }
}
