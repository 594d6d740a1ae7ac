package io.reprise.broker.model.spi.mqtt;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives the management API the sessions of the MQTT listener. Without a listener there are none. Thread-safe. */
public final class MqttSessions {
    private final BrokerSpi broker;
    private volatile @Nullable Provider provider;

    /** Implemented by the listener. */
    public interface Provider {
        boolean exists(String vpn, String clientId);

        Optional<MqttSessionView> find(String vpn, String clientId);

        boolean delete(String vpn, String clientId);
    }

    private MqttSessions(BrokerSpi broker) {
        this.broker = broker;
    }

    public static MqttSessions of(BrokerSpi broker) {
        return broker.shared(MqttSessions.class, () -> new MqttSessions(broker));
    }

    /** Registers the listener, or null when it closes. */
    public void serve(@Nullable Provider listener) {
        provider = listener;
    }

    /** Returns the sessions' client ids in ascending order. */
    public List<String> clientIds(String vpn) {
        Provider listener = provider;
        return broker.administration(vpn).sessionRecords().ids().stream()
                .filter(id -> listener != null && listener.exists(vpn, id))
                .toList();
    }

    public Optional<MqttSessionView> find(String vpn, String clientId) {
        return Optional.ofNullable(provider).flatMap(listener -> listener.find(vpn, clientId));
    }

    /** Disconnects a session, publishes its will and deletes it with its queue. Blocks; returns whether it existed. */
    public boolean delete(String vpn, String clientId) {
        Provider listener = provider;
        return listener != null && listener.delete(vpn, clientId);
    }
}
