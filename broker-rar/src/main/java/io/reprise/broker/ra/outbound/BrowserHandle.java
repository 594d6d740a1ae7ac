package io.reprise.broker.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * A QueueBrowser in a container. It and its enumerations keep the connection reachable, so that the leak detector does
 * not close it while they are in use. Not thread-safe.
 */
final class BrowserHandle implements QueueBrowser {
    private final ConnectionHandle parent;
    private final QueueBrowser browser;

    BrowserHandle(ConnectionHandle parent, QueueBrowser browser) {
        this.parent = parent;
        this.browser = browser;
    }

    @Override
    public Queue getQueue() throws JMSException {
        return browser.getQueue();
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        return browser.getMessageSelector();
    }

    @Override
    @SuppressWarnings("JdkObsolete") // required by QueueBrowser
    public Enumeration<?> getEnumeration() throws JMSException {
        Enumeration<?> messages = browser.getEnumeration();
        return new Enumeration<Object>() {
            @Override
            public boolean hasMoreElements() {
                return parent.call(messages::hasMoreElements);
            }

            @Override
            public Object nextElement() {
                return parent.call(messages::nextElement);
            }
        };
    }

    @Override
    public void close() throws JMSException {
        browser.close();
    }
}
