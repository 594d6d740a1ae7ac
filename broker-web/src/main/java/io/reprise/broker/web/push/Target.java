package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.management.PushFigures;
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
final class Target {
    private static final System.Logger LOG = SafeLogger.of(Target.class);

    private final String vpn;
    private final ObjectView view;
    private final AttributeValues settings;
    private final PushServices services;
    private final PushFigures figures;
    private final TargetCredentials credentials;
    private boolean down;
    private long leftAloneUntilMillis;
    private String lastReason = "";
    private int turns;
    private int inFlight;

    Target(String vpn, ObjectView view, PushServices services) {
        this.vpn = vpn;
        this.view = view;
        this.settings = view.values();
        this.services = services;
        this.credentials = new TargetCredentials(settings, services.secrets());
        this.figures = services.board().of(vpn, view.name());
    }

    PushFigures figures() {
        return figures;
    }

    boolean isUp() {
        return settings.get(RestConsumerAttributes.ENABLED) && !down;
    }

    String lastReason() {
        return lastReason;
    }

    /** Returns the time limit of one request. */
    Duration patience() {
        return Duration.ofSeconds(settings.get(RestConsumerAttributes.MAX_POST_WAIT_TIME));
    }

    void begun() {
        inFlight++;
    }

    void ended() {
        inFlight--;
    }

    /** Returns the address for the next request, or null if no request may be sent now. */
    @Nullable
    InetAddress room() {
        long connections = down ? 1 : settings.get(RestConsumerAttributes.OUTGOING_CONNECTION_COUNT);
        boolean free = settings.get(RestConsumerAttributes.ENABLED)
                && services.clock().millis() >= leftAloneUntilMillis
                && inFlight < connections;
        return free ? address() : null;
    }

    /** Reports the target as up if it passes the checks that need no request. */
    void look() {
        if (room() != null && !down) {
            figures.up();
        }
    }

    private @Nullable InetAddress address() {
        String host = settings.get(RestConsumerAttributes.REMOTE_HOST);
        int port = Math.toIntExact(settings.get(RestConsumerAttributes.REMOTE_PORT));
        Optional<String> problem = host.isEmpty()
                ? Optional.of(RestConsumerAttributes.REMOTE_HOST.name() + " is empty")
                : credentials.refresh(services.clock().instant());
        if (problem.isPresent()) {
            unreachable(problem.get());
            return null;
        }
        try {
            List<InetAddress> addresses = Arrays.asList(services.resolver().resolve(host));
            List<InetAddress> allowed = addresses.stream()
                    .filter(address -> services.allowed().allows(host, address, port))
                    .toList();
            if (!allowed.isEmpty()) {
                return allowed.get(Math.floorMod(turns, allowed.size()));
            }
            figures.refused();
            unreachable("not allowed by the server's reprise.web.push.allowedTargets: " + host + " port " + port
                    + " at "
                    + addresses.stream().map(InetAddress::getHostAddress).toList());
        } catch (UnknownHostException unknown) {
            unreachable("cannot resolve host " + host);
        }
        return null;
    }

    /** Records that the target responded, or at least received a request. */
    void reached() {
        if (services.clock().millis() < leftAloneUntilMillis) {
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
        figures.up();
    }

    /** Backs off for {@code retryDelay}, after which the host's next address is tried. */
    void unreachable(String reason) {
        turns++;
        backOff(reason, retryDelay());
    }

    /** Pauses for as long as the target asked, or for {@code retryDelay} if it did not say. */
    void throttled(PostOutcome.Throttled answer) {
        backOff(
                answer.reason(),
                answer.retryAfter().delay(services.clock().instant()).orElse(retryDelay()));
    }

    private Duration retryDelay() {
        return Duration.ofSeconds(settings.get(RestConsumerAttributes.RETRY_DELAY));
    }

    private void backOff(String reason, Duration delay) {
        if (down && !reason.equals(lastReason)) { // the alarm logs the first reason
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} of VPN ''{1}'': {2}",
                    view.name().label(),
                    vpn,
                    reason);
        }
        down = true;
        leftAloneUntilMillis = Math.max(leftAloneUntilMillis, services.clock().millis() + delay.toMillis());
        services.alarms()
                .raise(
                        AlarmCode.REST_CONSUMER_DOWN,
                        vpn,
                        view.name().label(),
                        reason,
                        services.clock().instant());
        figures.down(reason, services.clock().instant());
        lastReason = reason;
    }

    /** Clears the alarm and the status when the target is no longer used. */
    void off() {
        clearAlarm();
        figures.off();
    }

    private void clearAlarm() {
        services.alarms()
                .clear(
                        AlarmCode.REST_CONSUMER_DOWN,
                        vpn,
                        view.name().label(),
                        services.clock().instant());
    }

    /** Builds the request that posts a message to this target. */
    PostRequest request(InetAddress address, String path, Delivery delivery) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(MessageRequest.headers(delivery));
        credentials.header().ifPresent(headers::add);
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
