package io.reprise.broker.web.receive;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.settings.WebSettings;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** The registry of this server's HTTP consumers, which enforces the limits on their number. Thread-safe. */
final class HttpConsumers {
    private static final System.Logger LOG = SafeLogger.of(HttpConsumers.class);
    private static final int ID_BYTES = 18;

    private final WebSettings limits;
    private final Executor executor;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, HttpConsumer> open = new LinkedHashMap<>();
    private boolean stopped;

    HttpConsumers(WebSettings limits, Executor executor, InstantSource clock) {
        this.limits = limits;
        this.executor = executor;
        this.clock = clock;
    }

    InstantSource clock() {
        return clock;
    }

    Executor executor() {
        return executor;
    }

    /** Returns a key with a random id for a new consumer. */
    ConsumerKey newKey(String vpn, EndpointKind kind, String endpoint, String user) {
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        return new ConsumerKey(
                vpn, kind, endpoint, Base64.getUrlEncoder().withoutPadding().encodeToString(id), user);
    }

    /**
     * Creates and registers a consumer.
     *
     * @param bind binds the consumer's flow
     * @throws BrokerException any error from binding, TOO_MANY_CONSUMERS, or VPN_DOWN while the application is
     *     stopping; no consumer is created in these cases
     */
    HttpConsumer open(
            ConsumerKey key,
            ConsumerOptions options,
            DeliverySettler vpn,
            MemoryBudget budget,
            Supplier<ConsumerFlow> bind) {
        requireRoom(key);
        ConsumerFlow flow = bind.get();
        try {
            HttpConsumer made = new HttpConsumer(
                    key, options, flow, vpn, new HttpConsumer.Services(limits, budget, executor, clock));
            add(key, made);
            return made;
        } catch (RuntimeException refused) {
            flow.close();
            throw refused;
        }
    }

    private synchronized void add(ConsumerKey key, HttpConsumer made) {
        try {
            requireRoom(key);
        } catch (BrokerException full) {
            made.end(full);
            throw full;
        }
        open.put(key.id(), made);
    }

    private synchronized void requireRoom(ConsumerKey key) {
        if (stopped) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker is stopping");
        }
        requireFewer(open.size(), limits.maxConsumers(), WebSettings.MAX_CONSUMERS, "consumers over HTTP");
        long ofUser = open.values().stream()
                .map(HttpConsumer::key)
                .filter(other -> other.user().equals(key.user()) && other.vpn().equals(key.vpn()))
                .count();
        requireFewer(
                ofUser,
                limits.maxConsumersPerUser(),
                WebSettings.MAX_CONSUMERS_PER_USER,
                "consumers over HTTP of '" + key.user() + "' on VPN '" + key.vpn() + "'");
    }

    private static void requireFewer(long there, int limit, Attribute<Long> setting, String what) {
        if (there >= limit) {
            throw BrokerException.refused(
                    ErrorCode.TOO_MANY_CONSUMERS, what, there + " are there", limit + " (" + setting.name() + ")");
        }
    }

    /**
     * Returns the consumer with this key.
     *
     * @throws BrokerException NOT_FOUND if it does not exist, or belongs to another user or endpoint; the error does
     *     not reveal which
     */
    synchronized HttpConsumer get(ConsumerKey wanted) {
        HttpConsumer found = open.get(wanted.id());
        if (found == null || !found.key().equals(wanted)) {
            throw notFound(wanted);
        }
        return found;
    }

    static BrokerException notFound(ConsumerKey wanted) {
        return new BrokerException(
                ErrorCode.NOT_FOUND,
                "consumer " + wanted.id() + " of " + wanted.kind().text() + " '" + wanted.endpoint()
                        + "' does not exist; it may have been deleted or exceeded its idleTimeout");
    }

    /**
     * Deletes a consumer.
     *
     * @throws BrokerException NOT_FOUND
     */
    void delete(ConsumerKey wanted) {
        HttpConsumer found = get(wanted);
        remove(found);
        found.end(notFound(wanted));
    }

    private synchronized void remove(HttpConsumer consumer) {
        open.remove(consumer.key().id());
    }

    /** Checks receive deadlines and idle timeouts. Does not block. */
    void tick() {
        for (HttpConsumer consumer : now()) {
            try {
                consumer.tick();
                if (consumer.isIdle()) {
                    endIdle(consumer);
                    remove(consumer);
                }
            } catch (RuntimeException fault) {
                // The next tick tries again. A scheduled task that throws would never run again.
                LOG.log(System.Logger.Level.ERROR, "cannot check the timeouts of consumer " + consumer.key(), fault);
            }
        }
    }

    private void endIdle(HttpConsumer idle) {
        LOG.log(System.Logger.Level.INFO, "closing consumer {0}, which exceeded its idleTimeout", idle.key());
        try {
            executor.execute(() -> idle.end(notFound(idle.key())));
        } catch (RejectedExecutionException stopping) {
            LOG.log(System.Logger.Level.DEBUG, "the server is stopping", stopping);
            idle.end(notFound(idle.key()));
        }
    }

    void stop() {
        synchronized (this) {
            stopped = true;
        }
        now().forEach(consumer -> {
            remove(consumer);
            consumer.end(new BrokerException(ErrorCode.VPN_DOWN, "the broker is stopping"));
        });
    }

    private synchronized List<HttpConsumer> now() {
        return List.copyOf(open.values());
    }
}
