package io.reprise.broker.ra.jms;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import javax.transaction.xa.XAResource;
import org.apache.qpid.jms.JmsSession;

final class RepriseXaContext extends RepriseContext implements XAJMSContext {
    RepriseXaContext(RepriseXaConnection connection) {
        super(connection, SESSION_TRANSACTED);
    }

    @Override
    JmsSession createSession() throws JMSException {
        return ((RepriseXaConnection) connection()).xaSession(Domain.ANY);
    }

    @Override
    public JMSContext getContext() {
        return this;
    }

    @Override
    public XAResource getXAResource() {
        return ((XASession) call(this::session)).getXAResource();
    }
}
