package io.reprise.broker.web.settings;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.Map;

/**
 * The settings of the web module, read once at start-up from system properties; see docs/live-http.md and
 * docs/http-messaging.md.
 *
 * @param maxConnections the limit on live streams, counting both server-sent events and WebSockets
 * @param maxConsumers the limit on HTTP consumers in this server
 * @param maxConsumersPerUser the limit on HTTP consumers of one user in one VPN
 * @param maxUnsettledMessages the limit on unsettled messages of one HTTP consumer
 * @param maxUnsettledMegabytes the limit on their total size, in units of 10^6 bytes; a single message may exceed it
 * @param allowedTargets the targets to which REST delivery points may post
 */
public record WebSettings(
        int maxConnections,
        int maxConsumers,
        int maxConsumersPerUser,
        int maxUnsettledMessages,
        int maxUnsettledMegabytes,
        AllowedTargets allowedTargets) {
    static final AttributeList ALL = new AttributeList("web module");

    public static final Attribute<Long> MAX_CONNECTIONS = number("reprise.web.maxConnections", 1, 1_000_000, 10_000);
    public static final Attribute<Long> MAX_CONSUMERS = number("reprise.web.maxConsumers", 1, 100_000, 1_000);
    public static final Attribute<Long> MAX_CONSUMERS_PER_USER =
            number("reprise.web.maxConsumersPerUser", 1, 100_000, 100);
    public static final Attribute<Long> MAX_UNSETTLED_MESSAGES =
            number("reprise.web.maxUnsettledMessages", 1, 100_000, 1_000);
    public static final Attribute<Long> MAX_UNSETTLED_MEGABYTES =
            number("reprise.web.maxUnsettledMegabytes", 1, 1_000, 50);

    private static final Attribute<String> ALLOWED_TARGETS =
            ALL.declare(AllowedTargets.NAME, new AttributeType.Text(Integer.MAX_VALUE), "", "", "");
    private static final Attribute<String> ALLOWED_ORIGINS =
            ALL.declare(AllowedOrigins.NAME, new AttributeType.Text(Integer.MAX_VALUE), "", "", "");

    private static final Attribute<Boolean> SEMP_AT_ROOT =
            ALL.declare("reprise.web.sempAtRoot", new AttributeType.Flag(), "", true, "");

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

    private static Attribute<Long> number(String name, long min, long max, long defaultValue) {
        return ALL.declare(name, new AttributeType.Whole(min, max), "", defaultValue, "");
    }

    public WebSettings withMaxConnections(int connections) {
        return new WebSettings(
                connections,
                maxConsumers,
                maxConsumersPerUser,
                maxUnsettledMessages,
                maxUnsettledMegabytes,
                allowedTargets);
    }
}
