package io.reprise.broker.web.cloudevents;

import io.reprise.broker.model.message.Utf8Text;
import io.reprise.broker.web.request.HeaderText;
import io.reprise.broker.web.request.Problems;
import jakarta.ws.rs.core.MultivaluedMap;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes CloudEvents in binary mode, where the attributes are {@code ce-<name>} headers and the data is the
 * body [CloudEvents HTTP binding 1.0.2 §3.1]. Stateless.
 */
public final class BinaryEvent {
    public static final String HEADER_PREFIX = "ce-";

    private BinaryEvent() {}

    /** Reads the event. Returns empty if the request has no {@code ce-} header. */
    public static Optional<CloudEvent> read(MultivaluedMap<String, String> headers, Problems problems) {
        CloudEventBuilder event = readHeaders(headers, problems);
        return event.isEmpty() ? Optional.empty() : Optional.of(event.build());
    }

    /** Returns the attributes in the headers, without requiring a complete event. */
    public static Map<String, String> attributes(MultivaluedMap<String, String> headers, Problems problems) {
        return readHeaders(headers, problems).attributes();
    }

    private static CloudEventBuilder readHeaders(MultivaluedMap<String, String> headers, Problems problems) {
        CloudEventBuilder event = new CloudEventBuilder(name -> "header " + HEADER_PREFIX + name, problems);
        headers.forEach((header, values) -> {
            String lower = header.toLowerCase(Locale.ROOT);
            if (lower.startsWith(HEADER_PREFIX)) {
                readHeader(lower.substring(HEADER_PREFIX.length()), values, event);
            }
        });
        return event;
    }

    private static void readHeader(String name, List<String> values, CloudEventBuilder event) {
        String header = event.label(name);
        if (name.equals(CloudEvent.CONTENT_TYPE)) {
            event.problems().addInvalid(header, "'" + values.get(0) + "'", "Content-Type for this attribute");
        } else if (values.size() > 1) {
            event.problems().addInvalid(header, values.size() + " times", "once");
        } else {
            HeaderText.decode(header, values.get(0), event.problems())
                    .flatMap(text -> decodeHeaderValue(header, text, event.problems()))
                    .ifPresent(value -> event.add(name, value));
        }
    }

    /** Removes surrounding quotation marks and percent-decodes the value once [§3.1.3.2]. */
    private static Optional<String> decodeHeaderValue(String header, String text, Problems problems) {
        boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        String plain = quoted ? text.substring(1, text.length() - 1).replaceAll("\\\\(.)", "$1") : text;
        Optional<String> value = percentDecoded(plain);
        if (value.isEmpty()) {
            problems.addInvalid(header, "'" + text + "'", "UTF-8, percent-encoded: a % is %25");
        }
        return value;
    }

    private static Optional<String> percentDecoded(String text) {
        // Decoded as Latin-1, because URLDecoder would silently replace malformed UTF-8.
        String octets =
                new String(text.replace("+", "%2B").getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        try {
            return Utf8Text.tryDecode(
                    URLDecoder.decode(octets, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Percent-encodes spaces, quotation marks, percent signs and bytes outside printable ASCII [§3.1.3.2]. */
    public static String encodeHeaderValue(String value) {
        StringBuilder text = new StringBuilder(value.length());
        for (byte octet : value.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = octet > ' ' && octet < 0x7F && octet != '"' && octet != '%';
            text.append(plain ? String.valueOf((char) octet) : String.format(Locale.ROOT, "%%%02X", octet & 0xFF));
        }
        return text.toString();
    }
}
