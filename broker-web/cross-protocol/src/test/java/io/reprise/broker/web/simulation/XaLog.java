package io.reprise.broker.web.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.util.HashSet;
import java.util.Set;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** One client's transaction manager. It remembers its decisions to commit, and rolls back any other branch that it recovers. */
final class XaLog {
    interface Work {
        void run(Unit transaction) throws JMSException;
    }

    private record Branch(String id) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return id.getBytes(UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private final Client client;
    private final Set<String> committed = new HashSet<>();
    private int branches;
    private boolean interrupted;

    XaLog(Client client) {
        this.client = client;
    }

    void transact(XAResource resource, Work work) throws JMSException, XAException {
        Branch branch = new Branch(prefix() + ++branches);
        Unit unit = client.newUnit();
        interrupted = true;
        resource.start(branch, XAResource.TMNOFLAGS);
        try {
            work.run(unit);
        } catch (JMSException | JMSRuntimeException e) {
            resource.end(branch, XAResource.TMFAIL);
            resource.rollback(branch);
            throw e;
        }
        resource.end(branch, XAResource.TMSUCCESS);
        if (client.dice.percent(25)) {
            unit.submitted();
            resource.commit(branch, true);
            unit.confirmed();
        } else if (resource.prepare(branch) == XAResource.XA_OK) {
            decide(resource, branch, unit);
        }
        interrupted = false;
    }

    private void decide(XAResource resource, Branch branch, Unit unit) throws XAException {
        client.note("prepared " + branch.id());
        client.dice.pause(client.misbehaves(30) ? 300 : 5);
        if (!client.misbehaves(25)) {
            committed.add(branch.id());
            unit.confirmed();
        }
        complete(resource, branch, branch.id());
    }

    /** A prepare whose connection was lost can be stored after the next scan, so the final drain asks for further ones. */
    boolean needsRecovery() {
        return interrupted || (branches > 0 && client.round.waitsForBranches());
    }

    void recover(XAResource resource) throws XAException {
        for (Xid xid : resource.recover(XAResource.TMSTARTRSCAN)) {
            String id = new String(xid.getGlobalTransactionId(), UTF_8);
            if (id.startsWith(prefix())) {
                complete(resource, xid, id);
            }
        }
        interrupted = false;
    }

    private void complete(XAResource resource, Xid xid, String id) throws XAException {
        if (committed.contains(id)) {
            client.note("commits " + id);
            resource.commit(xid, false);
        } else {
            client.note("rolls back " + id);
            resource.rollback(xid);
        }
    }

    private String prefix() {
        return client.round.vpn.name + "/" + client.name + "/";
    }
}
