package io.reprise.broker.ra.jms;

import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import javax.transaction.xa.XAResource;
import org.apache.qpid.jms.meta.JmsSessionId;

/** A session that its XAResource controls [JMS 3.1 §11.2]. Outside a branch, it commits each message at once. */
final class RepriseXaSession extends RepriseSession implements XAQueueSession, XATopicSession {
    private final XAResource resource;

    RepriseXaSession(RepriseConnection connection, JmsSessionId id, Domain domain, XAResource resource)
            throws JMSException {
        super(connection, id, AUTO_ACKNOWLEDGE, domain, connection.temporaries());
        this.resource = resource;
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public Session getSession() throws JMSException {
        checkClosed();
        return this;
    }

    @Override
    public QueueSession getQueueSession() throws JMSException {
        checkClosed();
        return this;
    }

    @Override
    public TopicSession getTopicSession() throws JMSException {
        checkClosed();
        return this;
    }

    @Override
    public boolean getTransacted() throws JMSException {
        checkClosed();
        return true;
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        checkClosed();
        return SESSION_TRANSACTED;
    }

    @Override
    public void commit() throws JMSException {
        checkClosed();
        throw new TransactionInProgressException("Cannot commit an XA session; use its transaction manager");
    }

    @Override
    public void rollback() throws JMSException {
        checkClosed();
        throw new TransactionInProgressException("Cannot roll back an XA session; use its transaction manager");
    }
}
