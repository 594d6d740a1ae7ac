package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.mqtt.MessageRecords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The durable records of one session. Commits block. Every write to them must be {@link #fenced}: tied to the session's lock. */
record SessionStore(BrokerSpi broker, SessionId id, SessionLock lock) {
    static final String HEADER = "session";
    static final String WILL = MessageRecords.WILL;

    /** Key prefix of a subscription, followed by its filter. */
    static final String SUBSCRIPTION = "sub/";

    /** Key prefix followed by a filter whose retained messages were not all sent. The value is the last topic sent. */
    static final String RETAINED = "retained/";

    /** Key prefix followed by the packet id of a QoS 2 publish that the client has not released. */
    static final String INBOUND = "in/";

    /** Key prefix followed by the packet id of an unfinished delivery. */
    static final String OUTBOUND = "out/";

    /** The value of a record whose key says everything. */
    static final byte[] PRESENT = {};

    /** Returns a store for reading, which takes no lock. */
    static SessionStore forReading(BrokerSpi broker, SessionId id) {
        return new SessionStore(broker, id, new SessionLock(broker, id, () -> {}));
    }

    SessionRecords records() {
        return broker.administration(id.vpn()).sessionRecords();
    }

    /** Returns the records whose keys have the prefix, keyed by the rest of the key. */
    Map<String, byte[]> read(String prefix) {
        Map<String, byte[]> found = new LinkedHashMap<>();
        records().of(id.clientId()).forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    Optional<SessionHeader> header() {
        return Optional.ofNullable(read(HEADER).get("")).map(SessionHeader::decode);
    }

    Optional<Will> will() {
        return Optional.ofNullable(read(WILL).get("")).map(Will::decode);
    }

    List<Subscription> subscriptions() {
        return read(SUBSCRIPTION).entrySet().stream()
                .map(each -> Subscription.decode(each.getKey(), each.getValue()))
                .toList();
    }

    SessionChange set(String key, byte[] value) {
        return new SessionChange(id.clientId(), key, value);
    }

    SessionChange set(SessionHeader header) {
        return set(HEADER, header.encode());
    }

    SessionChange set(Subscription subscription) {
        return set(SUBSCRIPTION + subscription.filter().text(), subscription.encode());
    }

    SessionChange remove(String key) {
        return SessionChange.remove(id.clientId(), key);
    }

    void commit(SessionChange change) {
        commit(new WorkUnit().change(change));
    }

    void commit(WorkUnit unit) {
        if (!unit.isEmpty()) {
            broker.vpn(id.vpn()).commit(fenced(unit)).orThrow();
        }
    }

    WorkUnit fenced(WorkUnit unit) {
        return lock.fence(unit);
    }
}
