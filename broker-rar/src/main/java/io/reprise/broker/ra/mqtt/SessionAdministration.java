package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.mqtt.MqttSessionView;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Shows and deletes sessions for the management API. */
record SessionAdministration(Sessions sessions) implements MqttSessions.Provider {
    @Override
    public boolean exists(String vpn, String clientId) {
        return sessions.context()
                .broker()
                .administration(vpn)
                .sessionRecords()
                .of(clientId)
                .containsKey(SessionStore.HEADER);
    }

    @Override
    public Optional<MqttSessionView> find(String vpn, String clientId) {
        SessionStore store = SessionStore.forReading(sessions.context().broker(), new SessionId(vpn, clientId));
        String queue = SessionQueues.nameOf(clientId);
        return store.header()
                .map(header -> new MqttSessionView(
                        clientId,
                        header.owner().username(),
                        header.version5() ? "5" : "3.1.1",
                        header.expirySeconds(),
                        header.isConnected() ? null : Instant.ofEpochMilli(header.disconnectedMillis()),
                        sessions.queues().find(vpn, queue).isPresent() ? queue : "",
                        store.will().map(will -> will.message().topic().text()).orElse(""),
                        store.subscriptions().stream()
                                .map(each -> view(each, queue))
                                .toList()));
    }

    private static MqttSessionView.Filter view(Subscription subscription, String ownQueue) {
        MqttFilter filter = subscription.filter();
        return new MqttSessionView.Filter(
                filter.text(),
                subscription.qos(),
                filter.isShared() ? SessionQueues.nameOf(filter) : subscription.isQueued() ? ownQueue : "");
    }

    @Override
    public boolean delete(String vpn, String clientId) {
        try {
            return sessions.acquire(new SessionId(vpn, clientId)).delete().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BrokerException refused ? refused : e;
        }
    }
}
