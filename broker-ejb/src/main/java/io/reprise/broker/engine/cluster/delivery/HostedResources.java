package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Objects that the VPN's owner holds for another node, by id. One added after that node disconnects is released at once. Thread-safe. */
final class HostedResources<T> {
    private final Map<Long, T> byId = new ConcurrentHashMap<>();
    private final Consumer<T> release;
    private volatile boolean closed;

    HostedResources(Consumer<T> release) {
        this.release = release;
    }

    void add(long id, T resource) {
        byId.put(id, resource);
        if (closed) {
            release(id);
        }
    }

    Optional<T> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    T require(long id) {
        return find(id).orElseThrow(() -> new BrokerException(ErrorCode.NOT_ALLOWED, "The consumer is closed"));
    }

    void release(long id) {
        T resource = byId.remove(id);
        if (resource != null) {
            release.accept(resource);
        }
    }

    void forEach(Consumer<T> action) {
        byId.values().forEach(action);
    }

    void close() {
        closed = true;
        byId.keySet().forEach(this::release);
    }
}
