package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

class RequestedFaultsTest extends KitFixture {

    @Test
    void messageComesAgainAtOnceAndMarkedAsRedelivered() throws JMSException {
        broker.deliverNextMessageTwice();
        broker.sendToQueue("orders", "1");
        JMSConsumer consumer = context.createConsumer(orders);

        Message first = consumer.receive(TIMEOUT_MILLIS);
        Message second = consumer.receive(TIMEOUT_MILLIS);

        assertThat(second.getJMSMessageID()).isEqualTo(first.getJMSMessageID());
        assertThat(second.getJMSRedelivered()).isTrue();
        broker.assertThatMessage().wasConsumed(1).wasAttempted(2);
    }

    @Test
    void restOfTheTransactionCommitsAlthoughTheConsumerClosesAtOnce() {
        broker.deliverNextMessageTwice();
        broker.sendToQueue("orders", "1");

        try (JMSContext transacted = receiveInTransaction("1")) {
            transacted.createProducer().send(transacted.createTopic("shipments"), "shipped");
            transacted.commit();
        }

        receiveInTransaction("1").commit();
        broker.assertThatMessage().withBody("shipped").wasPublishedTo("shipments", 1);
        broker.assertNothingLeft();
    }

    @Test
    void twoPhaseCommitDeliversAgainOnlyAfterItsSecondPhase(XAConnectionFactory xaFactory) throws XAException {
        broker.deliverNextMessageTwice();
        broker.sendToQueue("orders", "1");
        Xid xid = newXid();
        XAResource resource = receiveInBranch(xaFactory, xid);

        resource.prepare(xid);
        assertThat(poll()).isNull();
        resource.commit(xid, false);

        receiveInTransaction("1").commit();
    }

    @Test
    void failedPrepareRollsTheBranchBack(XAConnectionFactory xaFactory) throws XAException {
        broker.failNextCommit();
        broker.sendToQueue("orders", "1");
        Xid xid = newXid();
        XAResource resource = receiveInBranch(xaFactory, xid);

        assertThatThrownBy(() -> resource.prepare(xid)).isInstanceOf(XAException.class);

        broker.assertThatMessage().wasAttempted(1).isQueued();
    }

    @Test
    void onlyTheNextSendFails() {
        broker.failNextCommit();

        assertThatThrownBy(() -> context.createProducer().send(orders, "1")).hasMessageContaining("the test asked");
        context.createProducer().send(orders, "2");

        assertThat(broker.assertThatMessage().bodies()).containsExactly("2");
    }

    @Test
    void restartKeepsMessagesAndTheClockAndFailsAnOpenTransaction() {
        broker.advance(HOUR);
        Instant before = broker.now();
        broker.sendToQueue("orders", "1");
        JMSContext open = receiveInTransaction("1");

        broker.restart();

        assertThatThrownBy(open::commit).isInstanceOf(JMSRuntimeException.class);
        assertThat(broker.now()).isAfterOrEqualTo(before);
        receiveInTransaction("1").commit();
        broker.assertThatMessage().wasConsumed(1);
    }

    private XAResource receiveInBranch(XAConnectionFactory xaFactory, Xid xid) throws XAException {
        XAJMSContext xa = xaFactory.createXAContext();
        XAResource resource = xa.getXAResource();
        resource.start(xid, XAResource.TMNOFLAGS);
        assertThat(xa.createConsumer(orders).receiveBody(String.class, TIMEOUT_MILLIS))
                .isEqualTo("1");
        resource.end(xid, XAResource.TMSUCCESS);
        return resource;
    }

    private static Xid newXid() {
        return new TestXid(1, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8), new byte[1]);
    }

    private record TestXid(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {}
}
