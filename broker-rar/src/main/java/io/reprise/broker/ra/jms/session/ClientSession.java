package io.reprise.broker.ra.jms.session;

import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;

/** A session of a client, as the provider knows it: its work and its consumers. Thread-safe as its parts are. */
public final class ClientSession {
    private final SessionWork work;
    private final Executor executor;
    private final Consumer<ClientDelivery> dispatch;
    private final ListenerDelivery.Failures failures;
    private final Map<JmsConsumerId, ConsumerLink> links = new ConcurrentHashMap<>();
    private final Map<JmsConsumerId, ListenerDelivery> listeners = new ConcurrentHashMap<>();

    /**
     * A session without consumers.
     *
     * @param dispatch hands a buffered message to the client
     * @param failures is told what goes wrong while a listener waits
     */
    public ClientSession(
            SessionWork work,
            Executor executor,
            Consumer<ClientDelivery> dispatch,
            ListenerDelivery.Failures failures) {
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

    /** Gets a message for a receiving application, on its thread; waits as told, see {@link ConsumerLink#receive}. */
    public void pull(JmsConsumerId id, long timeoutMillis) throws JMSException {
        ConsumerLink link = links.get(id);
        work.requireNotRolledBack(null);
        ClientDelivery delivery = link == null ? null : link.receive(timeoutMillis);
        work.requireNotRolledBack(delivery);
        if (delivery != null) {
            dispatch.accept(delivery);
        }
    }

    /** The consumer takes messages: one, if it has a listener; one who receives asks by pulling. */
    public void start(JmsConsumerInfo info) {
        ConsumerLink link = links.get(info.getId());
        if (link != null && info.isListener()) {
            // Created on demand: the broker refers to a receiver, which would hide a leaked connection.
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

    /** Ends the session with its consumers. */
    public void close() {
        List.copyOf(links.keySet()).forEach(this::removeConsumer);
        work.close();
    }
}
