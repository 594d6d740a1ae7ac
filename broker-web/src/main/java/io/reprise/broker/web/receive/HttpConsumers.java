package io.reprise.broker.web.receive;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.access.SimilarNames;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.settings.WebSettings;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The registry of this server's HTTP consumers, which enforces the limits on their number. Thread-safe. */
final class HttpConsumers {
    private static final System.Logger LOG = SafeLogger.of(HttpConsumers.class);
    private static final int ID_BYTES = 18;

    private final WebSettings limits;
    private final Executor executor;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, HttpConsumer> consumersById = new LinkedHashMap<>();
    private final Map<String, Runnable> loginWatchesById = new HashMap<>();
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
     * Creates and registers a consumer, or throws and creates none: an error of {@code bind}, TOO_MANY_CONSUMERS, or
     * VPN_DOWN while the application is stopping.
     */
    HttpConsumer open(
            ConsumerKey key,
            ClientIdentity user,
            ConsumerOptions options,
            DeliverySettler vpn,
            MemoryBudget budget,
            Supplier<ConsumerFlow> bind) {
        checkLimits(key, user);
        ConsumerFlow flow = bind.get();
        try {
            HttpConsumer consumer = new HttpConsumer(
                    key, options, flow, vpn, new HttpConsumer.Services(limits, budget, executor, clock));
            add(key, user, consumer);
            return consumer;
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    private synchronized void add(ConsumerKey key, ClientIdentity user, HttpConsumer consumer) {
        try {
            checkLimits(key, user);
        } catch (BrokerException full) {
            consumer.end(full);
            throw full;
        }
        consumersById.put(key.id(), consumer);
    }

    /** Deletes an open consumer when its login is withdrawn. */
    synchronized void watch(HttpConsumer consumer, LoginWatch login) {
        String id = consumer.key().id();
        if (consumersById.containsKey(id)) {
            loginWatchesById.put(id, login.start(cause -> {
                executor.execute(() -> consumer.end(cause));
                remove(consumer);
            }));
        }
    }

    private synchronized void checkLimits(ConsumerKey key, ClientIdentity user) {
        if (stopped) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker is stopping");
        }
        checkLimit(consumersById.size(), limits.maxConsumers(), WebSettings.MAX_CONSUMERS, "consumers over HTTP");
        Predicate<String> sameUser = SimilarNames.of(user);
        long userCount = consumersById.values().stream()
                .map(HttpConsumer::key)
                .filter(other -> other.vpn().equals(key.vpn()) && sameUser.test(other.user()))
                .count();
        checkLimit(
                userCount,
                limits.maxConsumersPerUser(),
                WebSettings.MAX_CONSUMERS_PER_USER,
                "consumers over HTTP of '" + key.user() + "' on VPN '" + key.vpn() + "'");
    }

    private static void checkLimit(long count, int limit, Attribute<Long> setting, String description) {
        if (count >= limit) {
            throw BrokerException.refused(
                    ErrorCode.TOO_MANY_CONSUMERS,
                    description,
                    count + " are there",
                    limit + " (" + setting.name() + ")");
        }
    }

    /** Throws the same NOT_FOUND whether the consumer is missing or belongs to another user or endpoint. */
    synchronized HttpConsumer get(ConsumerKey key) {
        HttpConsumer found = consumersById.get(key.id());
        if (found == null || !found.key().equals(key)) {
            throw notFound(key);
        }
        return found;
    }

    static BrokerException notFound(ConsumerKey key) {
        return new BrokerException(
                ErrorCode.NOT_FOUND,
                "consumer " + key.id() + " of " + key.kind().text() + " '" + key.endpoint()
                        + "' does not exist; it may have been deleted or exceeded its idleTimeout");
    }

    /** Deletes a consumer, or throws NOT_FOUND. */
    void delete(ConsumerKey key) {
        HttpConsumer found = get(key);
        remove(found);
        found.end(notFound(key));
    }

    private synchronized void remove(HttpConsumer consumer) {
        consumersById.remove(consumer.key().id());
        Optional.ofNullable(loginWatchesById.remove(consumer.key().id())).ifPresent(Runnable::run);
    }

    /** Checks receive deadlines and idle timeouts. Does not block. */
    void tick() {
        for (HttpConsumer consumer : snapshot()) {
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

    private void endIdle(HttpConsumer consumer) {
        LOG.log(System.Logger.Level.INFO, "closing consumer {0}, which exceeded its idleTimeout", consumer.key());
        try {
            executor.execute(() -> consumer.end(notFound(consumer.key())));
        } catch (RejectedExecutionException stopping) {
            LOG.log(System.Logger.Level.DEBUG, "the server is stopping", stopping);
            consumer.end(notFound(consumer.key()));
        }
    }

    void stop() {
        synchronized (this) {
            stopped = true;
        }
        snapshot().forEach(consumer -> {
            remove(consumer);
            consumer.end(new BrokerException(ErrorCode.VPN_DOWN, "the broker is stopping"));
        });
    }

    private synchronized List<HttpConsumer> snapshot() {
        return List.copyOf(consumersById.values());
    }
}
