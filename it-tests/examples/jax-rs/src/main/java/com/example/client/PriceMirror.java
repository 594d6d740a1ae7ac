package com.example.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.ws.rs.client.WebTarget;
import jakarta.ws.rs.sse.InboundSseEvent;
import jakarta.ws.rs.sse.SseEventSource;
import java.io.StringReader;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a copy of the broker's current prices. An SseEventSource gives up after refused connections, and cannot be opened again, so a
 * timer replaces it. Thread-safe.
 */
public final class PriceMirror implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PriceMirror.class.getName());

    /** The broker sends a heartbeat every 15 s. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(40);

    private final WebTarget target;
    private final Future<?> checks;
    private volatile Subscription subscription;
    private volatile Map<String, String> shown = Map.of();
    private boolean closed;

    /** @param timer in a server, a {@code ManagedScheduledExecutorService} */
    public PriceMirror(WebTarget reprise, String filter, ScheduledExecutorService timer) {
        target = reprise.path("rest/subscribe").queryParam("subject", Queues.encode(filter)).queryParam("mirror", true);
        checks = timer.scheduleWithFixedDelay(this::subscribeIfEnded, 0, 2, TimeUnit.SECONDS);
    }

    /** Returns the prices by topic. During an outage, they are the last known ones. */
    public Map<String, String> prices() {
        return Map.copyOf(shown);
    }

    /** Returns false until all prices have arrived, and from the moment that an outage is noticed. */
    public boolean isLive() {
        Subscription current = subscription;
        return current != null && current.prices == shown && !current.hasEnded();
    }

    private synchronized void subscribeIfEnded() {
        if (closed || (subscription != null && !subscription.hasEnded())) {
            return;
        }
        try {
            unsubscribe();
            subscription = new Subscription();
            subscription.open();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot subscribe to the prices: " + e);
        }
    }

    private void unsubscribe() {
        if (subscription != null) {
            subscription.ended = true;
            subscription.source.close(0, TimeUnit.SECONDS);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        checks.cancel(false);
        unsubscribe();
    }

    private final class Subscription {
        private final SseEventSource source = SseEventSource.target(target).build();
        private volatile Map<String, String> prices = new ConcurrentHashMap<>();
        private volatile long lastEventNanos = System.nanoTime();
        private volatile boolean ended;

        void open() {
            source.register(this::receive, this::fail, () -> ended = true);
            source.open();
        }

        boolean hasEnded() {
            return ended || !source.isOpen() || System.nanoTime() - lastEventNanos > MAX_SILENCE.toNanos();
        }

        private void fail(Throwable cause) {
            if (!ended) {
                LOG.log(System.Logger.Level.WARNING, "The stream of prices has failed: " + cause);
            }
            ended = true;
        }

        /** An exception that escapes from here would end RESTEasy's stream without an error. */
        private void receive(InboundSseEvent event) {
            lastEventNanos = System.nanoTime();
            try {
                if (!ended) {
                    apply(event);
                }
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        private void apply(InboundSseEvent event) {
            if (event.getName() == null) {
                return; // a comment, or the delay before a reconnection
            }
            switch (event.getName()) {
                case "RESET" -> prices = new ConcurrentHashMap<>();
                case "SNAPSHOT", "UPDATE" -> set(data(event));
                case "DELETED" -> prices.remove(data(event).getString("subject"));
                case "LIVE" -> shown = prices;
                default -> {} // a heartbeat
            }
        }

        private void set(JsonObject message) {
            String content = message.getString("content");
            boolean isBytes = message.getString("encoding", "").equals("base64");
            prices.put(message.getString("subject"), isBytes ? new String(Base64.getDecoder().decode(content), UTF_8) : content);
        }

        private static JsonObject data(InboundSseEvent event) {
            return Json.createReader(new StringReader(event.readData())).readObject();
        }
    }
}
