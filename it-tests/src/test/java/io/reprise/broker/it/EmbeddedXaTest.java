package io.reprise.broker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.ra.xa.LocalXid;
import jakarta.jms.JMSConsumer;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

/** XA sessions driven as a transaction manager would drive them. */
final class EmbeddedXaTest extends EmbeddedFixture {
    private final Xid xid = LocalXid.next();

    @Test
    void preparedWorkIsRecoveredAfterARestart() throws Exception {
        put("in");
        try (XAJMSContext context = factory().createXAContext()) {
            XAResource resource = context.getXAResource();
            resource.start(xid, XAResource.TMNOFLAGS);
            assertThat(context.createConsumer(queue).receiveBody(String.class, TIMEOUT_MILLIS))
                    .isEqualTo("in");
            context.createProducer().send(queue, "out");
            resource.end(xid, XAResource.TMSUCCESS);
            resource.prepare(xid);
        }

        restart();
        try (XAJMSContext context = factory().createXAContext()) {
            Xid[] prepared = context.getXAResource().recover(XAResource.TMSTARTRSCAN);
            assertThat(prepared).hasSize(1);
            context.getXAResource().commit(prepared[0], false);
        }

        assertThat(drainRemaining()).isEqualTo("out:1");
    }

    @Test
    void eachSessionHasItsOwnBranch() throws Exception {
        put("in");
        try (XAConnection xa = factory().createXAConnection()) {
            xa.start();
            XASession enlisted = xa.createXASession();
            XASession other = xa.createXASession();
            enlisted.getXAResource().start(xid, XAResource.TMNOFLAGS);
            assertThat(receive(enlisted.createConsumer(queue))).isEqualTo("in:1");
            enlisted.createProducer(queue).send(enlisted.createTextMessage("dropped"));
            other.createProducer(queue).send(other.createTextMessage("kept"));
            assertThatThrownBy(enlisted::commit).isInstanceOf(TransactionInProgressException.class);

            enlisted.getXAResource().end(xid, XAResource.TMSUCCESS);
            enlisted.getXAResource().rollback(xid);
        }

        assertThat(drainRemaining()).isEqualTo("in:2! kept:1");
    }

    @Test
    void workAfterATimeoutIsRefusedUntilTheNextBranch() throws Exception {
        put("in");
        try (XAJMSContext context = factory().createXAContext()) {
            XAResource resource = context.getXAResource();
            JMSConsumer consumer = context.createConsumer(queue);
            resource.start(xid, XAResource.TMNOFLAGS);
            FutureTask<Xid> reaper = new FutureTask<>(() -> {
                resource.end(xid, XAResource.TMFAIL);
                resource.rollback(xid);
                return xid;
            });
            new Thread(reaper).start();
            reaper.get();

            assertThatThrownBy(() -> context.createProducer().send(queue, "late"))
                    .hasMessageContaining("rolled back");
            assertThatThrownBy(consumer::receiveNoWait).hasMessageContaining("rolled back");

            Xid next = LocalXid.next();
            resource.start(next, XAResource.TMNOFLAGS);
            context.createProducer().send(queue, "next");
            resource.end(next, XAResource.TMSUCCESS);
            resource.commit(next, true);
        }
        assertThat(drainRemaining()).isEqualTo("in:1 next:1");
    }

    private static XAConnectionFactory factory() {
        return (XAConnectionFactory) broker.connectionFactory();
    }
}
