package io.reprise.broker.ra.wire;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import java.util.List;

/** Declares the listeners' system properties; {@code docs/reference/system-properties.md} is generated from here. */
final class WireKeys {
    static final String PREFIX = "reprise.wire.";
    static final AttributeList ALL = new AttributeList("listener configuration");

    static final List<Port> PORTS = List.of(
            port(Protocol.AMQP, false, 5672),
            port(Protocol.AMQP, true, 5671),
            port(Protocol.MQTT, false, 1883),
            port(Protocol.MQTT, true, 8883),
            port(Protocol.MQTT, false, true, 8083),
            port(Protocol.MQTT, true, true, 8084),
            port(Protocol.CORE, false, 61616),
            port(Protocol.CORE, true, 61617));
    static final Attribute<String> ADDRESS = text("address", "127.0.0.1", "Address to listen on; `0.0.0.0` for all.");
    static final Attribute<Boolean> ALLOW_PLAIN_TEXT =
            flag("allowPlainText", "Allows listeners without TLS on an address other than loopback.");
    static final Attribute<String> SSL_CONTEXT =
            text("sslContext", "", "The Elytron `server-ssl-context` of the TLS listeners.");
    static final Attribute<String> ANONYMOUS_USERNAME = text(
            "anonymousUsername", "", "Client username of clients without credentials. If empty, they are refused.");
    static final Attribute<Long> MAX_CONNECTIONS =
            number("maxConnections", 1, 1_000_000, "", 10_000, "Open sockets on all listeners together.");
    static final Attribute<Long> LOGIN_TIMEOUT = number(
            "loginTimeout", 10, 600_000, "ms", 10_000, "Time from connecting to the end of the protocol's handshake.");
    static final Attribute<Long> LOGIN_BLOCK_TIME = number(
            "loginBlockTime",
            0,
            86_400,
            "s",
            1_860,
            "How long failed logins are remembered, and a client that repeats them is refused. 0 turns this off.");
    static final Attribute<Long> MAX_LOGIN_SIZE =
            number("maxLoginSize", 1, 65_536, "KiB", 64, "Data that a client may send before it has logged in.");
    static final Attribute<Long> IDLE_TIMEOUT = number(
            "idleTimeout",
            100,
            3_600_000,
            "ms",
            60_000,
            "How long an AMQP client may be silent, and how long any client may stop reading.");
    static final Attribute<Long> MAX_LINKS = number(
            "maxLinks",
            1,
            65_535,
            "",
            256,
            "Sessions, and AMQP links, MQTT subscriptions or open XA branches, per connection. If it is set, also core consumers.");
    static final Attribute<Long> MAX_UNCONFIRMED = number(
            "maxUnconfirmed",
            1,
            65_535,
            "",
            256,
            "Unconfirmed publishes per AMQP link, or per MQTT or core connection.");
    static final Attribute<Long> MAX_MESSAGE_SIZE = number(
            "maxMessageSize",
            1_024,
            268_435_455,
            "bytes",
            10_000_000,
            "Size of an incoming message, as encoded by its protocol.");
    static final Attribute<Long> BUFFER_SIZE = number(
            "bufferSize",
            0,
            65_536,
            "MiB",
            0,
            "Memory for the buffers of all connections. 0 uses a tenth of the heap.");
    static final Attribute<Long> MAX_ENDPOINTS = number(
            "maxEndpointsPerUser",
            0,
            1_000_000,
            "",
            1_000,
            "A user who owns this many endpoints in a VPN cannot create more through a listener.");
    static final Attribute<Long> MAX_FRAME_SIZE = number(
            "amqp.maxFrameSize",
            1,
            16_384,
            "KiB",
            1_024,
            "Size of an AMQP frame. A consumer's selector must fit into one.");
    static final Attribute<Long> SESSION_QUEUE_SIZE =
            number("mqtt.sessionQueueSize", 1, 1_000_000, "MB", 100, "Quota of a new MQTT session queue.");
    static final Attribute<Long> MAX_KEEP_ALIVE = number(
            "mqtt.maxKeepAlive",
            0,
            65_535,
            "s",
            0,
            "Keep-alive imposed on MQTT 5 clients that ask for a longer one or none. 0 imposes none.");
    static final Attribute<Long> SESSION_EXPIRY = number(
            "mqtt.sessionExpiry",
            1,
            4_294_967_295L,
            "s",
            604_800,
            "Longest time for which an offline MQTT session is kept.");

    static final Attribute<String> HTTP_ENDPOINTS = text(
            "core.httpEndpoints",
            "",
            "The `endpoint`s of Artemis's `http-connector`s that the broker serves on the server's HTTP ports, separated by commas.");

    static final Attribute<String> ADVERTISED_HOST = text(
            "core.advertisedHost",
            "",
            "The host under which core clients of other cluster nodes fail over to this node. If empty, the listener's address.");

    record Port(
            Protocol protocol, boolean tls, boolean webSocket, Attribute<Boolean> enabled, Attribute<Long> number) {}

    private WireKeys() {}

    private static Port port(Protocol protocol, boolean tls, int defaultValue) {
        return port(protocol, tls, false, defaultValue);
    }

    private static Port port(Protocol protocol, boolean tls, boolean webSocket, int defaultValue) {
        String scheme = new ListenerView(protocol, tls, webSocket, "", defaultValue).scheme();
        return new Port(
                protocol,
                tls,
                webSocket,
                flag(
                        scheme + ".enabled",
                        "Opens the " + protocol + (webSocket ? " over WebSocket" : "") + " listener "
                                + (tls ? "with" : "without") + " TLS."),
                number(
                        scheme + ".port",
                        0,
                        65_535,
                        "",
                        defaultValue,
                        "Its port, before the server's port offset. 0 picks a free port."));
    }

    private static Attribute<Boolean> flag(String name, String description) {
        return ALL.declare(PREFIX + name, new AttributeType.Flag(), "", false, description);
    }

    private static Attribute<String> text(String name, String defaultValue, String description) {
        return ALL.declare(PREFIX + name, new AttributeType.Text(189), "", defaultValue, description);
    }

    private static Attribute<Long> number(
            String name, long min, long max, String unit, long defaultValue, String description) {
        return ALL.declare(PREFIX + name, new AttributeType.Whole(min, max), unit, defaultValue, description);
    }
}
