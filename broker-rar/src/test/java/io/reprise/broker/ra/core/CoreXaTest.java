package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.transaction.xa.XAResource.TMFAIL;
import static javax.transaction.xa.XAResource.TMJOIN;
import static javax.transaction.xa.XAResource.TMNOFLAGS;
import static javax.transaction.xa.XAResource.TMRESUME;
import static javax.transaction.xa.XAResource.TMSTARTRSCAN;
import static javax.transaction.xa.XAResource.TMSUCCESS;
import static javax.transaction.xa.XAResource.TMSUSPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.fake.Xids;
import jakarta.jms.JMSConsumer;
import jakarta.jms.Queue;
import jakarta.jms.XAJMSContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests XA branches, their recovery, and who may see them. */
final class CoreXaTest extends CoreFixture {
    private final Xid xid =
            new BranchId(131077, "g".repeat(64).getBytes(UTF_8), "b".repeat(64).getBytes(UTF_8));
    private final Queue out = createQueue("out", Map.of());

    private XAJMSContext xa(String user) {
        XAJMSContext context = closedLater(factory("").createXAContext(user, "secret"));
        context.createProducer();
        return context;
    }

    /** Starts the branch, and moves the message "a" to {@code out} in it while "b" is prefetched. */
    private JMSConsumer relay(XAJMSContext context) throws XAException {
        put("a", "b");
        JMSConsumer consumer = context.createConsumer(orders);
        context.getXAResource().start(xid, TMNOFLAGS);
        context.createProducer().send(out, text(consumer));
        return consumer;
    }

    private static void assertCode(int code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
    }

    private void assertDepths(int inOrders, int inOut) {
        assertThat(List.of(
                        statistics("orders").spooledMsgCount(),
                        statistics("out").spooledMsgCount()))
                .containsExactly((long) inOrders, (long) inOut);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsTheWorkOfJoinedAndResumedSessions(boolean onePhase) throws XAException {
        XAJMSContext context = xa("alice");
        XAResource resource = context.getXAResource();
        XAJMSContext joiner = xa("alice");
        relay(context);
        resource.end(xid, TMSUSPEND);
        resource.start(xid, TMRESUME);
        assertThat(resource.isSameRM(joiner.getXAResource())).isTrue();
        assertCode(XAException.XAER_DUPID, () -> joiner.getXAResource().start(xid, TMNOFLAGS));
        joiner.getXAResource().start(xid, TMJOIN);
        joiner.createProducer().send(out, "joined");
        resource.end(xid, TMSUCCESS);
        assertCode(XAException.XAER_PROTO, () -> resource.prepare(xid));
        joiner.getXAResource().end(xid, TMSUCCESS);

        if (!onePhase) {
            assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
        }
        assertDepths(2, 0);
        resource.commit(xid, onePhase);

        assertDepths(1, 2);
        assertCode(XAException.XAER_NOTA, () -> resource.commit(xid, onePhase));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackCountsOnlyTheReceivedMessage(boolean prepared) throws Exception {
        XAJMSContext context = xa("alice");
        JMSConsumer consumer = relay(context);
        context.getXAResource().end(xid, TMSUCCESS);
        if (prepared) {
            context.getXAResource().prepare(xid);
        }

        context.getXAResource().rollback(xid);

        assertDepths(2, 0);
        assertThat(attempts(consumer, 2)).isEqualTo("a2 b1");
    }

    @Test
    void aPreparedBranchOutlivesItsClientAndARecoveryAndBelongsToItsUser() throws XAException {
        XAJMSContext context = xa("alice");
        relay(context);
        context.getXAResource().end(xid, TMSUCCESS);
        XAResource other = xa("bob").getXAResource();
        assertCode(XAException.XAER_NOTA, () -> other.start(xid, TMJOIN));
        assertCode(XAException.XAER_NOTA, () -> other.prepare(xid));
        context.getXAResource().prepare(xid);
        Xid inServer = Xids.of("in-server");
        broker.vpn()
                .prepare(
                        inServer,
                        WorkUnit.publishing(io.reprise.broker.model.message.Message.to(TopicName.queueTopic("out"))
                                .build()))
                .orThrow();
        cut(coreSession(context));
        awaitClosed(CloseReason.CONNECTION_LOST);
        broker.reopen("default");

        XAResource stranger = xa("bob").getXAResource();
        assertThat(stranger.recover(TMSTARTRSCAN)).isEmpty();
        for (Xid known : Stream.concat(
                        Stream.of(xid), broker.vpn().preparedBranches().stream().filter(inServer::equals))
                .toList()) {
            assertCode(XAException.XAER_NOTA, () -> stranger.commit(known, false));
        }
        assertCode(XAException.XAER_NOTA, () -> stranger.rollback(xid));
        assertCode(XAException.XAER_NOTA, () -> stranger.rollback(inServer));
        XAResource recovery = xa("alice").getXAResource();
        assertThat(recovery.recover(TMSTARTRSCAN)).extracting(BranchId::of).containsExactly(BranchId.of(xid));
        recovery.commit(xid, false);

        assertDepths(1, 1);
        assertThat(broker.vpn().preparedBranches()).containsExactly(BranchId.of(inServer));
    }

    @Test
    void reportsAnAdministratorsDecisionUntilItIsForgotten() throws XAException {
        XAJMSContext context = xa("alice");
        XAResource resource = context.getXAResource();
        relay(context);
        resource.end(xid, TMSUCCESS);
        resource.prepare(xid);
        Transactions transactions = broker.administration().transactions();

        transactions.rollback(transactions.list().get(0).xid());

        assertCode(XAException.XA_HEURRB, () -> resource.commit(xid, false));
        resource.forget(xid);
        assertThat(resource.recover(TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void anUnpreparedBranchRollsBackWhenAJoinedClientDies() throws Exception {
        XAJMSContext context = xa("alice");
        JMSConsumer consumer = relay(context);
        context.getXAResource().end(xid, TMSUCCESS);
        XAJMSContext joiner = xa("alice");
        joiner.getXAResource().start(xid, TMJOIN);

        cut(coreSession(joiner));

        assertThat(attempts(consumer, 2)).isEqualTo("b1 a2");
        assertCode(XAException.XAER_NOTA, () -> context.getXAResource().prepare(xid));
        assertThat(statistics("out").spooledMsgCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReconnectionKeepsOnlyAPreparedBranch(boolean prepared) throws Exception {
        XAJMSContext context = closedLater(factory(RECONNECT).createXAContext());
        XAResource resource = context.getXAResource();
        JMSConsumer consumer = relay(context);
        if (prepared) {
            resource.end(xid, TMSUCCESS);
            resource.prepare(xid);
        }

        reconnect(context);

        if (prepared) {
            resource.commit(xid, false);
        } else {
            context.createProducer().send(out, "lost");
            assertCode(XAException.XAER_RMFAIL, () -> resource.end(xid, TMSUCCESS));
            resource.start(xid, TMNOFLAGS);
            context.createProducer().send(out, text(consumer));
            resource.end(xid, TMSUCCESS);
            resource.commit(xid, true);
        }
        assertDepths(1, 1);
    }

    @Test
    void aBranchThatTimesOutOrFailsCannotCommit() throws Exception {
        XAJMSContext context = xa("alice");
        XAResource resource = context.getXAResource();
        resource.start(xid, TMNOFLAGS);
        context.createProducer().send(out, "failed");
        resource.end(xid, TMFAIL);
        assertCode(XAException.XA_RBROLLBACK, () -> resource.commit(xid, true));
        resource.start(xid, TMNOFLAGS);
        resource.end(xid, TMSUCCESS);
        assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_RDONLY);

        resource.setTransactionTimeout(1);
        resource.start(xid, TMNOFLAGS);
        await().untilAsserted(() -> assertCode(XAException.XA_RBTIMEOUT, () -> {
            resource.start(xid, TMJOIN);
            context.createProducer().send(out, "late");
            resource.end(xid, TMSUCCESS);
        }));

        assertCode(XAException.XA_RBTIMEOUT, () -> resource.prepare(xid));
        assertDepths(0, 0);
    }

    @Test
    void aTimeoutThatIsSetAfterTheStartAppliesToTheBranch() throws Exception {
        XAJMSContext context = closedLater(factory("&transactionBatchSize=0").createXAContext());
        relay(context);

        context.getXAResource().setTransactionTimeout(1);

        until(() -> statistics("orders").redeliveredMsgs() > 0);
        assertCode(XAException.XA_RBTIMEOUT, () -> context.getXAResource().end(xid, TMSUCCESS));
        assertDepths(2, 0);
    }
}
