package io.reprise.broker.web.cloudevents;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.Locale;

/** Detects requests that carry a CloudEvent in structured mode [CloudEvents HTTP binding 1.0.2 §3]. Stateless. */
public final class EventMode {
    /** The only supported format of structured events. */
    public static final String STRUCTURED_TYPE = "application/cloudevents+json";

    private EventMode() {}

    /** Returns whether the content type is {@link #STRUCTURED_TYPE} in UTF-8. Batches are not supported. */
    public static boolean isStructured(MultivaluedMap<String, String> headers) {
        String type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        if (type == null) {
            return false;
        }
        try {
            MediaType media = MediaType.valueOf(type);
            String charset = media.getParameters().getOrDefault(MediaType.CHARSET_PARAMETER, "utf-8");
            return STRUCTURED_TYPE.equals((media.getType() + "/" + media.getSubtype()).toLowerCase(Locale.ROOT))
                    && charset.equalsIgnoreCase("utf-8");
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
