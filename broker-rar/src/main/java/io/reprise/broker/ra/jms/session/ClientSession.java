package io.reprise.broker.ra.jms.session;

import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;

/** The provider's state for one client session: its pending work and consumers. As thread-safe as those. */
public final class ClientSession {
    private final SessionWork work;
    private final Executor executor;
    private final Consumer<ClientDelivery> dispatch;
    private final ListenerDelivery.FailureListener failures;
    private final Map<JmsConsumerId, ConsumerLink> links = new ConcurrentHashMap<>();
    private final Map<JmsConsumerId, ListenerDelivery> listeners = new ConcurrentHashMap<>();

    /**
     * @param dispatch passes a buffered message to the client library
     * @param failures receives the errors that occur while a listener waits for messages
     */
    public ClientSession(
            SessionWork work,
            Executor executor,
            Consumer<ClientDelivery> dispatch,
            ListenerDelivery.FailureListener failures) {
        this.work = work;
        this.executor = executor;
        this.dispatch = dispatch;
        this.failures = failures;
    }

    public SessionWork work() {
        return work;
    }

    public void addConsumer(ConsumerLink link) {
        JmsConsumerInfo info = link.info();
        links.put(info.getId(), link);
    }

    public void removeConsumer(JmsConsumerId id) {
        ConsumerLink link = links.remove(id);
        listeners.remove(id);
        if (link != null) {
            link.close();
        }
    }

    /** Fetches a message on the application's thread. See {@link ConsumerLink#receive} for the timeout. */
    public void pull(JmsConsumerId id, long timeoutMillis) throws JMSException {
        ConsumerLink link = links.get(id);
        work.requireNotRolledBack(null);
        ClientDelivery delivery = link == null ? null : link.receive(timeoutMillis);
        work.requireNotRolledBack(delivery);
        if (delivery != null) {
            delivery.keepBody();
            dispatch.accept(delivery);
        }
    }

    /** Requests one message if the consumer has a listener. A synchronous consumer calls {@link #pull} instead. */
    public void start(JmsConsumerInfo info) {
        ConsumerLink link = links.get(info.getId());
        if (link != null && info.isListener()) {
            // Created lazily: the broker references each listener's receiver, which would hide a leaked connection.
            listeners
                    .computeIfAbsent(
                            info.getId(),
                            id -> new ListenerDelivery(
                                    link,
                                    handler -> link.openReceiver(work.vpn(), executor, handler),
                                    dispatch,
                                    failures))
                    .request();
        }
    }

    public void stop(JmsConsumerInfo info) {
        ListenerDelivery listener = listeners.get(info.getId());
        if (listener != null) {
            listener.pause();
        }
    }

    public void close() {
        List.copyOf(links.keySet()).forEach(this::removeConsumer);
        work.close();
    }
}
