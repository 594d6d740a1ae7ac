package io.reprise.broker.it.error;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A raw HTTP request, exactly as it is sent.
 *
 * @param target the request target, between the method and the version
 * @param headers the headers, without the generated {@code Host} and {@code Content-Length}
 */
record MutatedRequest(String verb, String target, Map<String, String> headers, byte[] body) {
    private static final int MAX_SHOWN_CHARS = 300;
    private static final Set<String> FRAMING_HEADERS =
            Set.of("Content-Length", "Transfer-Encoding", "Connection", "Upgrade", "Expect");

    MutatedRequest withVerb(String newVerb) {
        return new MutatedRequest(newVerb, target, headers, body);
    }

    MutatedRequest withTarget(String newTarget) {
        return new MutatedRequest(verb, newTarget, headers, body);
    }

    MutatedRequest withHeader(String name, String value) {
        Map<String, String> newHeaders = new LinkedHashMap<>(headers);
        newHeaders.put(name, value);
        return new MutatedRequest(verb, target, newHeaders, body);
    }

    MutatedRequest withBody(byte[] newBody) {
        return new MutatedRequest(verb, target, headers, newBody);
    }

    /** Returns whether the request has framing or connection headers, whose values may be wrong. */
    boolean hasFramingHeaders() {
        return headers.keySet().stream().anyMatch(FRAMING_HEADERS::contains);
    }

    /**
     * Returns whether the normalized path is outside the broker's web application, so that another handler responds.
     */
    boolean isOutsideBrokerApplication() {
        String path = target.split("[?#]", 2)[0].replaceAll("(?i)%2e", ".");
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : path.split("/")) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.addLast(segment);
            }
        }
        return !"reprise".equals(segments.peekFirst());
    }

    byte[] bytes() {
        StringBuilder head =
                new StringBuilder(verb).append(' ').append(target).append(" HTTP/1.1\r\nHost: localhost\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        if (!headers.containsKey("Content-Length") && !headers.containsKey("Transfer-Encoding")) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        bytes.writeBytes(body);
        return bytes.toByteArray();
    }

    /** Omits the credentials, and truncates long requests. */
    @Override
    public String toString() {
        Map<String, String> shown = new LinkedHashMap<>(headers);
        shown.remove("Authorization");
        String text = verb + " " + target + " " + shown + " " + new String(body, StandardCharsets.UTF_8);
        return text.length() > MAX_SHOWN_CHARS
                ? text.substring(0, MAX_SHOWN_CHARS) + "… (" + text.length() + ")"
                : text;
    }
}
