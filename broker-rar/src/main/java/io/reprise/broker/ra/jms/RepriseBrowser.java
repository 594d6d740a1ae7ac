package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.Enumeration;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Browses a queue without changing it [JMS 3.1 §8.9]. Each enumeration starts at the queue's first message and reads
 * messages on demand. The library's own browser is not used, because it consumes without acknowledging and would keep
 * messages from other consumers. Not thread-safe.
 */
final class RepriseBrowser implements QueueBrowser {
    private final RepriseSession session;
    private final Queue given;
    private final RepriseQueue queue;
    private final @Nullable String selector;
    private boolean closed;

    RepriseBrowser(RepriseSession session, Queue given, RepriseQueue queue, @Nullable String selector) {
        this.session = session;
        this.given = given;
        this.queue = queue;
        this.selector = selector;
    }

    @Override
    public Queue getQueue() throws JMSException {
        requireOpen();
        return given;
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        requireOpen();
        return selector;
    }

    @Override
    public Enumeration<Message> getEnumeration() throws JMSException {
        requireOpen();
        return new Messages(session.browse(queue, selector));
    }

    @Override
    public void close() {
        closed = true;
    }

    private boolean isClosed() {
        return closed || session.isClosed();
    }

    private void requireOpen() throws JMSException {
        if (isClosed()) {
            throw new IllegalStateException("browser of " + queue + " is closed");
        }
    }

    private final class Messages implements Enumeration<Message> {
        private final Browse browse;
        private @Nullable StoredMessage lookahead;

        Messages(Browse browse) {
            this.browse = browse;
        }

        @Override
        public boolean hasMoreElements() {
            if (lookahead == null && !isClosed()) {
                lookahead = next();
            }
            return lookahead != null && !isClosed();
        }

        @Override
        public Message nextElement() {
            StoredMessage next = hasMoreElements() ? lookahead : null;
            if (next == null) {
                throw new NoSuchElementException("no more messages on " + queue);
            }
            lookahead = null;
            return session.toJmsMessage(next);
        }

        private @Nullable StoredMessage next() {
            try {
                return browse.next();
            } catch (BrokerException e) {
                throw new JMSRuntimeException(e.getMessage(), e.code().slug(), e);
            }
        }
    }
}
