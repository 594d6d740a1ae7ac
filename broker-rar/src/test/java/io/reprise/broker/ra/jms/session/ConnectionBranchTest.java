package io.reprise.broker.ra.jms.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.ra.jms.ClientFixture;
import io.reprise.broker.ra.jms.RepriseConnection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a connection that is enlisted in an externally managed transaction. */
final class ConnectionBranchTest extends ClientFixture {
    private final WorkUnit unit = new WorkUnit();
    private XaEnlistment branch;
    private Session session;
    private MessageConsumer consumer;

    @BeforeEach
    void join() throws JMSException {
        requireNonNull(vpn.queue("orders")).set("accessType", "non-exclusive");
        put("a", "b");
        branch = ((RepriseConnection) connection).branch();
        session = session(Session.AUTO_ACKNOWLEDGE);
        consumer = session.createConsumer(orders);
        branch.join(unit);
    }

    @Test
    void branchCollectsSendsAndReceivesOfAllSessions() throws JMSException {
        int before = vpn.committed().size();
        receive(consumer);
        session.createProducer(orders).send(session.createTextMessage("c"));
        Session another = session(Session.CLIENT_ACKNOWLEDGE);
        receive(another.createConsumer(orders));

        assertThat(unit.acknowledgements()).hasSize(2);
        assertThat(unit.publishes()).hasSize(1);
        assertThat(vpn.committed()).hasSize(before);
        branch.leave();
        vpn.spi().commit(unit);
        branch.settled(unit);

        connection.close();
        assertThat(queuedMessages()).isEqualTo("c:0");
    }

    @Test
    void rollbackReturnsReceivedMessagesAndCountsAnAttempt() throws JMSException {
        receive(consumer);
        branch.leave();

        branch.failDeliveries(unit);

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
        assertThat(receive(consumer)).isEqualTo("a");
    }

    @Test
    void closingItsSessionLeavesTheWorkInTheBranch() throws JMSException {
        receive(consumer);
        session.createProducer(orders).send(session.createTextMessage("c"));

        session.close();
        branch.leave();
        vpn.spi().commit(unit);
        branch.settled(unit);

        assertThat(queuedMessages()).isEqualTo("b:0 c:0");
    }

    @Test
    void closingTheConnectionLeavesTheWorkInTheBranch() throws JMSException {
        receive(consumer);

        connection.close();
        assertThat(queuedMessages()).isEqualTo("b:0");
        branch.leave();
        branch.failDeliveries(unit);

        assertThat(queuedMessages()).isEqualTo("a:1 b:0");
    }

    @Test
    void workAfterXaEndIsNotInTheBranch() throws JMSException {
        branch.leave();

        receive(consumer);

        assertThat(unit.isEmpty()).isTrue();
        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void consecutiveWorkUnitsKeepTheirDeliveriesSeparate() throws JMSException {
        WorkUnit second = new WorkUnit();
        receive(consumer);
        branch.leave();
        branch.join(second);
        receive(consumer);
        branch.leave();

        branch.failDeliveries(unit);
        vpn.spi().commit(second);
        branch.settled(second);

        assertThat(queuedMessages()).isEqualTo("a:1");
    }

    @Test
    void enlistedSessionCannotCommitLocally() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);

        assertThatThrownBy(transacted::commit).isInstanceOf(jakarta.jms.IllegalStateException.class);
    }

    @Test
    void joiningASecondWorkUnitFails() {
        assertThatThrownBy(() -> branch.join(new WorkUnit())).isInstanceOf(IllegalStateException.class);
    }
}
