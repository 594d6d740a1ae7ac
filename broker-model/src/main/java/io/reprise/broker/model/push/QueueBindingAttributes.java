package io.reprise.broker.model.push;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;
import java.util.regex.Pattern;

/**
 * Declares the settings of a REST delivery point's queue binding, which has the name of its queue. {@code
 * docs/reference/settings.md} is generated from this class.
 */
public final class QueueBindingAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("queue binding");

    /** Matches the path and query of an HTTP request line [RFC 9112 §3.2.1]. */
    private static final Pattern TARGET =
            Pattern.compile("(?=.{0,255}$)(/([A-Za-z0-9\\-._~!$&'()*+,;=:@/?]|%[0-9A-Fa-f]{2})*)?");

    public static final Attribute<String> POST_REQUEST_TARGET = ALL.declare(
            "postRequestTarget",
            new AttributeType.Form(
                    TARGET,
                    "empty, or a URL-encoded path that starts with /, with an optional query, of at most 255 "
                            + "characters"),
            "",
            "",
            "Path and query to which this queue's messages are posted; empty is /.");

    private QueueBindingAttributes() {}
}
