package io.reprise.broker.model.push;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;
import java.util.regex.Pattern;

/**
 * Declares the settings of a REST consumer, which is a target of a REST delivery point. The names, ranges and defaults
 * follow SEMP. {@code docs/reference/settings.md} is generated from this class.
 */
public final class RestConsumerAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("REST consumer");

    private static final Pattern HOST = Pattern.compile(
            "(?=.{0,253}$)(([A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*)|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)?");

    /** Matches a valid header name [RFC 9110 §5.6.2], excluding the headers that HTTP or the broker sets. */
    private static final Pattern HEADER_NAME = Pattern.compile(
            "(?i)((?!(host|connection|content-.*|transfer-encoding|te|trailer|upgrade|expect|keep-alive|proxy-.*|user-agent|solace-.*|reprise-.*|ce-.*)$)[!#$%&'*+.^_`|~0-9A-Z-]{1,50})?");

    private static final Pattern HEADER_VALUE = Pattern.compile("[\\x20-\\x7E]{0,4096}");
    private static final Pattern PASSWORD = Pattern.compile("[^\\p{Cntrl}]{0,128}");
    private static final Pattern USER = Pattern.compile("[^\\p{Cntrl}:]{0,189}");

    public static final Attribute<Boolean> ENABLED =
            ALL.declare("enabled", new AttributeType.Flag(), "", false, "Whether messages are posted to it.");
    public static final Attribute<String> REMOTE_HOST = ALL.declare(
            "remoteHost",
            new AttributeType.Form(HOST, "empty, or a DNS name or IP address of at most 253 characters"),
            "",
            "",
            "The target's host. It is checked against `reprise.web.push.allowedTargets` for each message.");
    public static final Attribute<Long> REMOTE_PORT =
            ALL.declare("remotePort", new AttributeType.Whole(1, 65_535), "", 8080L, "The target's port.");
    public static final Attribute<Boolean> TLS_ENABLED = ALL.declare(
            "tlsEnabled",
            new AttributeType.Flag(),
            "",
            false,
            "Whether to use HTTPS. The certificate must match the host name and be trusted by the server's JVM.");
    public static final Attribute<Long> OUTGOING_CONNECTION_COUNT = ALL.declare(
            "outgoingConnectionCount",
            new AttributeType.Whole(1, 50),
            "",
            3L,
            "Maximum number of concurrent requests. With 1 and no other REST consumer, messages are "
                    + "posted one at a time.");
    public static final Attribute<Long> MAX_POST_WAIT_TIME = ALL.declare(
            "maxPostWaitTime",
            new AttributeType.Whole(1, 300),
            "s",
            30L,
            "Request timeout, including the time to connect.");
    public static final Attribute<Long> RETRY_DELAY = ALL.declare(
            "retryDelay", new AttributeType.Whole(1, 300), "s", 3L, "Delay before retrying an unreachable target.");
    public static final Attribute<AuthenticationScheme> AUTHENTICATION_SCHEME = ALL.declare(
            "authenticationScheme",
            new AttributeType.Choice<>(AuthenticationScheme.class, AuthenticationScheme::word),
            "",
            AuthenticationScheme.NONE,
            "How requests authenticate to the target.");
    public static final Attribute<String> BASIC_USERNAME = ALL.declare(
            "authenticationHttpBasicUsername",
            new AttributeType.Form(USER, "text of at most 189 characters without a colon"),
            "",
            "",
            "The user, for `http-basic`.");
    public static final Attribute<String> BASIC_PASSWORD = ALL.declare(
            "authenticationHttpBasicPassword",
            new AttributeType.Secret(new AttributeType.Form(PASSWORD, "text of at most 128 characters")),
            "",
            "",
            "The password, for `http-basic`. Write-only.");
    public static final Attribute<String> HEADER = ALL.declare(
            "authenticationHttpHeaderName",
            new AttributeType.Form(
                    HEADER_NAME,
                    "empty, or a header name of at most 50 characters that the broker does not set itself"),
            "",
            "",
            "The header, for `http-header`, for instance Authorization.");
    public static final Attribute<String> HEADER_CONTENT = ALL.declare(
            "authenticationHttpHeaderValue",
            new AttributeType.Secret(new AttributeType.Form(HEADER_VALUE, "at most 4096 characters of ASCII")),
            "",
            "",
            "The header's value, for `http-header`. Write-only.");

    public static final Attribute<String> CREDENTIAL_NAME = ALL.declare(
            "authenticationCredentialName",
            new AttributeType.Form(
                    Pattern.compile("[A-Za-z0-9._-]{0,100}"),
                    "at most 100 letters, digits, dots, hyphens and underscores"),
            "",
            "",
            "Names a secret in the server's credential store, used instead of the password or header value.");

    private RestConsumerAttributes() {}
}
