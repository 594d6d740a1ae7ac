package io.reprise.broker.ra.wire;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.model.spi.wire.ListenerView;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The validated values of {@link WireKeys}. Immutable. */
public final class WireSettings {
    private final AttributeValues values;
    private final AllowedOrigins allowedOrigins;
    private final boolean maxLinksSet;

    private WireSettings(AttributeValues values, AllowedOrigins allowedOrigins, boolean maxLinksSet) {
        this.maxLinksSet = maxLinksSet;
        this.values = values;
        this.allowedOrigins = allowedOrigins;
    }

    /** Reads {@code reprise.wire.*} and the allowed origins. Throws {@code INVALID_PARAMETER}, naming each unknown name and bad value. */
    public static WireSettings read(Map<?, ?> properties) {
        WireSettings settings = new WireSettings(
                WireKeys.ALL.readProperties(WireKeys.PREFIX, properties),
                AllowedOrigins.read(properties),
                properties.containsKey(WireKeys.MAX_LINKS.name()));
        settings.listeners().forEach(settings::requireSecure);
        return settings;
    }

    private void requireSecure(ListenerView listener) {
        if (listener.tls() && sslContext().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "The " + listener.scheme() + " listener needs " + WireKeys.SSL_CONTEXT);
        }
        if (!listener.tls() && !address().isLoopbackAddress() && !values.get(WireKeys.ALLOW_PLAIN_TEXT)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    listener.uri() + " would receive passwords unencrypted. Use TLS, or set "
                            + WireKeys.ALLOW_PLAIN_TEXT);
        }
    }

    private InetAddress address() {
        String address = values.get(WireKeys.ADDRESS);
        try {
            return InetAddress.getAllByName(address)[0];
        } catch (UnknownHostException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, WireKeys.ADDRESS + " '" + address + "' cannot be resolved", e);
        }
    }

    /** Returns the enabled listeners, with their configured ports. */
    public List<ListenerView> listeners() {
        return WireKeys.PORTS.stream()
                .filter(port -> values.get(port.enabled()))
                .map(port -> new ListenerView(
                        port.protocol(),
                        port.tls(),
                        port.webSocket(),
                        address().getHostAddress(),
                        number(port.number())))
                .toList();
    }

    /** Whether any listener is enabled, on a port of its own or on the server's. */
    public boolean isEnabled() {
        return !listeners().isEmpty() || !httpEndpoints().isEmpty();
    }

    public String advertisedHost() {
        return values.get(WireKeys.ADVERTISED_HOST);
    }

    public Set<String> httpEndpoints() {
        return Stream.of(values.get(WireKeys.HTTP_ENDPOINTS).split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    String sslContext() {
        return values.get(WireKeys.SSL_CONTEXT);
    }

    /** Returns the user name for anonymous clients, or an empty string if clients must authenticate. */
    public String anonymousUsername() {
        return values.get(WireKeys.ANONYMOUS_USERNAME);
    }

    int maxConnections() {
        return number(WireKeys.MAX_CONNECTIONS);
    }

    Duration loginTimeout() {
        return Duration.ofMillis(values.get(WireKeys.LOGIN_TIMEOUT));
    }

    Duration loginBlockTime() {
        return Duration.ofSeconds(values.get(WireKeys.LOGIN_BLOCK_TIME));
    }

    AllowedOrigins allowedOrigins() {
        return allowedOrigins;
    }

    int maxLoginBytes() {
        return number(WireKeys.MAX_LOGIN_SIZE) * 1024;
    }

    public Duration idleTimeout() {
        return Duration.ofMillis(values.get(WireKeys.IDLE_TIMEOUT));
    }

    public int maxLinks() {
        return number(WireKeys.MAX_LINKS);
    }

    /** Whether {@link #maxLinks} applies to core consumers. By default only the buffer budget limits them, because clients cache them. */
    public boolean limitsCoreConsumers() {
        return maxLinksSet;
    }

    public int maxUnconfirmed() {
        return number(WireKeys.MAX_UNCONFIRMED);
    }

    public int maxMessageBytes() {
        return number(WireKeys.MAX_MESSAGE_SIZE);
    }

    public long bufferBytes() {
        long mebibytes = values.get(WireKeys.BUFFER_SIZE);
        return mebibytes == 0 ? Runtime.getRuntime().maxMemory() / 10 : mebibytes << 20;
    }

    public int maxEndpointsPerUser() {
        return number(WireKeys.MAX_ENDPOINTS);
    }

    public int maxFrameBytes() {
        return number(WireKeys.MAX_FRAME_SIZE) * 1024;
    }

    public int sessionQueueMegabytes() {
        return number(WireKeys.SESSION_QUEUE_SIZE);
    }

    public Duration sessionExpiry() {
        return Duration.ofSeconds(values.get(WireKeys.SESSION_EXPIRY));
    }

    public Duration maxKeepAlive() {
        return Duration.ofSeconds(values.get(WireKeys.MAX_KEEP_ALIVE));
    }

    private int number(Attribute<Long> key) {
        return Math.toIntExact(values.get(key));
    }
}
