package io.reprise.broker.web.settings;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.web.proxy.TrustedProxies;
import java.util.Map;

/**
 * The settings of the web module, read once at start-up from system properties.
 * {@code docs/reference/system-properties.md} is generated from the declarations below, which describe each component.
 */
public record WebSettings(
        int maxConnections,
        int maxConsumers,
        int maxConsumersPerUser,
        int maxUnsettledMessages,
        int maxUnsettledMegabytes,
        AllowedTargets allowedTargets) {
    static final AttributeList ALL = new AttributeList("web module");
    private static final AttributeType.Text ANY_TEXT = new AttributeType.Text(Integer.MAX_VALUE);

    public static final Attribute<Long> MAX_CONNECTIONS =
            number("reprise.web.maxConnections", 1, 1_000_000, 10_000, "Event streams and WebSockets on this server.");
    public static final Attribute<Long> MAX_CONSUMERS =
            number("reprise.web.maxConsumers", 1, 100_000, 1_000, "HTTP consumers on this server.");
    public static final Attribute<Long> MAX_CONSUMERS_PER_USER =
            number("reprise.web.maxConsumersPerUser", 1, 100_000, 100, "HTTP consumers per user and VPN.");
    public static final Attribute<Long> MAX_UNSETTLED_MESSAGES =
            number("reprise.web.maxUnsettledMessages", 1, 100_000, 1_000, "Unsettled messages per consumer.");
    public static final Attribute<Long> MAX_UNSETTLED_MEGABYTES = ALL.declare(
            "reprise.web.maxUnsettledMegabytes",
            new AttributeType.Whole(1, 1_000),
            "MB",
            50L,
            "Their size. The last one may exceed it.");

    private static final Attribute<String> ALLOWED_TARGETS =
            ALL.declare(AllowedTargets.NAME, ANY_TEXT, "", "", "Hosts and address ranges that webhooks may post to.");
    private static final Attribute<String> ALLOWED_ORIGINS = ALL.declare(
            AllowedOrigins.NAME,
            ANY_TEXT,
            "",
            "",
            "Other origins whose pages may call the API, or use MQTT over WebSocket.");

    static {
        ALL.declare(
                TrustedProxies.NAME,
                ANY_TEXT,
                "",
                "",
                "Addresses and ranges of the proxies whose `X-Forwarded-For` names the client.");
    }

    private static final Attribute<Boolean> SEMP_AT_ROOT = ALL.declare(
            "reprise.web.sempAtRoot", new AttributeType.Flag(), "", true, "Also serves `/SEMP/v2` at the root.");

    public static final WebSettings DEFAULTS = read(Map.of());

    private static final String PREFIX = "reprise.web.";

    /**
     * Reads the properties whose names begin with {@code reprise.web.}.
     *
     * @param properties usually the system properties
     * @throws BrokerException INVALID_PARAMETER if a value is out of range or a name is unknown
     */
    public static WebSettings read(Map<?, ?> properties) {

        AttributeValues values = ALL.readProperties(PREFIX, properties);
        AllowedOrigins.parse(values.get(ALLOWED_ORIGINS));
        return new WebSettings(
                values.get(MAX_CONNECTIONS).intValue(),
                values.get(MAX_CONSUMERS).intValue(),
                values.get(MAX_CONSUMERS_PER_USER).intValue(),
                values.get(MAX_UNSETTLED_MESSAGES).intValue(),
                values.get(MAX_UNSETTLED_MEGABYTES).intValue(),
                AllowedTargets.parse(values.get(ALLOWED_TARGETS)));
    }

    /** Returns whether the management API is also served at the server's root. */
    public static boolean sempAtRoot(Map<?, ?> properties) {
        return ALL.readProperties(PREFIX, properties).get(SEMP_AT_ROOT);
    }

    private static Attribute<Long> number(String name, long min, long max, long defaultValue, String text) {
        return ALL.declare(name, new AttributeType.Whole(min, max), "", defaultValue, text);
    }
}
