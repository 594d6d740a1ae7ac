package io.reprise.broker.ra.jms;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.ra.jms.session.SessionParticipant;
import io.reprise.broker.ra.xa.BranchRegistry;
import io.reprise.broker.ra.xa.BrokerVpnAccess;
import io.reprise.broker.ra.xa.VpnAccess;
import io.reprise.broker.ra.xa.VpnXaResource;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import org.apache.qpid.jms.meta.JmsSessionId;

/** A connection that also creates XA sessions, each with its own XAResource. */
final class RepriseXaConnection extends RepriseConnection implements XAQueueConnection, XATopicConnection {
    private final VpnAccess access;

    RepriseXaConnection(InVmProvider provider, BrokerSpi broker) throws JMSException {
        super(provider);
        BranchRegistry branches = BranchRegistry.of(broker);
        this.access =
                new BrokerVpnAccess(() -> broker, () -> branches, provider.vpn().name());
    }

    @Override
    public XASession createXASession() throws JMSException {
        return xaSession(Domain.ANY);
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return xaSession(Domain.QUEUE);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return xaSession(Domain.TOPIC);
    }

    RepriseXaSession xaSession(Domain domain) throws JMSException {
        SessionParticipant participant = new SessionParticipant();
        JmsSessionId id = openSession(Session.AUTO_ACKNOWLEDGE, participant.enlistment());
        return startIfNeeded(new RepriseXaSession(this, id, domain, VpnXaResource.of(access, participant)));
    }
}
