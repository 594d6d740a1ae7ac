package io.reprise.broker.model.push;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.SempDefaults;
import java.util.Set;
import java.util.TreeSet;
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

    /** The headers that describe one HTTP exchange, hold the publisher's credentials, or that the broker sets itself. */
    private static final String RESERVED_HEADER =
            "(?:host|connection|content-[\\w-]*|transfer-encoding|te|trailer|upgrade|http2-settings|expect"
                    + "|keep-alive|accept|accept-encoding|user-agent|authorization|cookie|traceparent|tracestate|(?:proxy|solace|reprise|ce)-[\\w-]*)";

    /** Matches the name of a header that may be forwarded. */
    public static final Pattern FORWARDABLE_HEADER =
            Pattern.compile("(?i)(?!" + RESERVED_HEADER + "(?![\\w-]))[a-z0-9-]{1,50}");

    public static final Attribute<String> FORWARDED_REQUEST_HEADERS = ALL.declare(
            "forwardedRequestHeaders",
            new AttributeType.Form(
                    Pattern.compile("(?: *%1$s *(?:, *%1$s *){0,19})?".formatted(FORWARDABLE_HEADER.pattern())),
                    "empty, or up to 20 header names separated by commas, other than Authorization, Cookie and those that HTTP or the broker sets"),
            "",
            "",
            "The headers of an HTTP publisher's request, such as a signature, that are passed on to the target.");

    private QueueBindingAttributes() {}

    /** Returns the names in a binding's {@link #FORWARDED_REQUEST_HEADERS}, each once, in the spelling given first. */
    public static Set<String> forwardedHeaders(AttributeValues binding) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        FORWARDABLE_HEADER
                .matcher(binding.get(FORWARDED_REQUEST_HEADERS))
                .results()
                .forEach(name -> names.add(name.group()));
        return names;
    }
}
