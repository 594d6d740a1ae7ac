package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.management.PushCounters;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A REST consumer, which is the target of webhook requests. Decides whether another request may be sent, and to which
 * address. An unreachable target gets no requests for {@code retryDelay}, and is then probed with a single message.
 * Used by one thread at a time.
 */
final class WebhookTarget {
    private static final System.Logger LOG = SafeLogger.of(WebhookTarget.class);

    private final String vpn;
    private final ObjectView view;
    private final AttributeValues settings;
    private final PushServices services;
    private final PushCounters counters;
    private final TargetCredentials credentials;
    private boolean down;
    private long backoffUntilMillis;
    private String lastReason = "";
    private int addressIndex;
    private int inFlight;

    WebhookTarget(String vpn, ObjectView view, PushServices services) {
        this.vpn = vpn;
        this.view = view;
        this.settings = view.values();
        this.services = services;
        this.credentials = new TargetCredentials(settings, services.secrets());
        this.counters = services.counterRegistry().countersFor(vpn, view.name());
    }

    PushCounters counters() {
        return counters;
    }

    boolean isUp() {
        return settings.get(RestConsumerAttributes.ENABLED) && !down;
    }

    String lastReason() {
        return lastReason;
    }

    Duration requestTimeout() {
        return Duration.ofSeconds(settings.get(RestConsumerAttributes.MAX_POST_WAIT_TIME));
    }

    void requestStarted() {
        inFlight++;
    }

    void requestFinished() {
        inFlight--;
    }

    /** Returns the address for the next request, or null if no request may be sent now. */
    @Nullable
    InetAddress addressIfAvailable() {
        long connections = down ? 1 : settings.get(RestConsumerAttributes.OUTGOING_CONNECTION_COUNT);
        boolean available = settings.get(RestConsumerAttributes.ENABLED)
                && services.clock().millis() >= backoffUntilMillis
                && inFlight < connections;
        return available ? resolveAddress() : null;
    }

    /** Reports the target as up if it passes the checks that need no request. */
    void refreshStatus() {
        if (addressIfAvailable() != null && !down) {
            counters.markUp();
        }
    }

    private @Nullable InetAddress resolveAddress() {
        String host = settings.get(RestConsumerAttributes.REMOTE_HOST);
        int port = Math.toIntExact(settings.get(RestConsumerAttributes.REMOTE_PORT));
        Optional<String> problem = host.isEmpty()
                ? Optional.of(RestConsumerAttributes.REMOTE_HOST.name() + " is empty")
                : credentials.refresh(services.clock().instant());
        if (problem.isPresent()) {
            markUnreachable(problem.get());
            return null;
        }
        try {
            List<InetAddress> addresses = Arrays.asList(services.resolver().resolve(host));
            List<InetAddress> allowed = addresses.stream()
                    .filter(address -> services.allowedTargets().allows(host, address, port))
                    .toList();
            if (!allowed.isEmpty()) {
                return allowed.get(Math.floorMod(addressIndex, allowed.size()));
            }
            counters.recordTargetNotAllowed();
            markUnreachable("not allowed by the server's reprise.web.push.allowedTargets: " + host + " port " + port
                    + " at "
                    + addresses.stream().map(InetAddress::getHostAddress).toList());
        } catch (UnknownHostException unknown) {
            markUnreachable("cannot resolve host " + host);
        }
        return null;
    }

    /** Records that the target responded, or at least received a request. */
    void markReachable() {
        if (services.clock().millis() < backoffUntilMillis) {
            return; // the request was sent before the back-off began
        }
        if (down) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "{0} of VPN ''{1}'' is reachable again",
                    view.name().label(),
                    vpn);
        }
        down = false;
        lastReason = "";
        clearAlarm();
        counters.markUp();
    }

    /** Backs off for {@code retryDelay}, after which the host's next address is tried. */
    void markUnreachable(String reason) {
        addressIndex++;
        backOff(reason, retryDelay());
    }

    /** Pauses for as long as the target asked, or for {@code retryDelay} if it did not say. */
    void markThrottled(PostOutcome.Throttled response) {
        backOff(
                response.reason(),
                response.retryAfter().delay(services.clock().instant()).orElse(retryDelay()));
    }

    private Duration retryDelay() {
        return Duration.ofSeconds(settings.get(RestConsumerAttributes.RETRY_DELAY));
    }

    private void backOff(String reason, Duration delay) {
        if (down && !reason.equals(lastReason)) { // the alarm logs the first reason; this logs later changes
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} of VPN ''{1}'': {2}",
                    view.name().label(),
                    vpn,
                    reason);
        }
        down = true;
        backoffUntilMillis = Math.max(backoffUntilMillis, services.clock().millis() + delay.toMillis());
        services.alarms()
                .raise(
                        AlarmCode.REST_CONSUMER_DOWN,
                        vpn,
                        view.name().label(),
                        reason,
                        services.clock().instant());
        counters.markDown(reason, services.clock().instant());
        lastReason = reason;
    }

    /** Clears the alarm and the status when the target is no longer used. */
    void deactivate() {
        clearAlarm();
        counters.markDisabled();
    }

    private void clearAlarm() {
        services.alarms()
                .clear(
                        AlarmCode.REST_CONSUMER_DOWN,
                        vpn,
                        view.name().label(),
                        services.clock().instant());
    }

    PostRequest request(InetAddress address, Binding binding, Delivery delivery) {
        String path = binding.path();
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(MessageRequest.headers(delivery, binding.forwardedHeaders()));
        credentials.header().ifPresent(credential -> {
            // A publisher's header must not replace or precede the target's credentials.
            headers.removeIf(header -> header.getKey().equalsIgnoreCase(credential.getKey()));
            headers.add(credential);
        });
        return new PostRequest(
                settings.get(RestConsumerAttributes.TLS_ENABLED),
                settings.get(RestConsumerAttributes.REMOTE_HOST),
                address,
                Math.toIntExact(settings.get(RestConsumerAttributes.REMOTE_PORT)),
                path.isEmpty() ? "/" : path,
                headers,
                MessageRequest.body(delivery.message()));
    }
}
