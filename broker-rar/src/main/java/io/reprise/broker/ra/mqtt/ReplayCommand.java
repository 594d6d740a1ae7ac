package io.reprise.broker.ra.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;

/** The payload that a client publishes to start a replay of its session's queue. */
final class ReplayCommand {
    static final String RESERVED = "$reprise/";
    static final String TOPIC = RESERVED + "replay";
    private static final int MAX_BYTES = 2048;

    private ReplayCommand() {}

    static ReplayOptions parse(byte[] payload) {
        if (payload.length > MAX_BYTES) {
            throw malformed();
        }
        Map<String, String> options = new HashMap<>();
        for (String option : new String(payload, UTF_8).split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (parts.length < 2 || options.put(parts[0].strip(), decode(parts[1].strip())) != null) {
                throw malformed();
            }
        }
        String from = options.remove(ReplayOptions.FROM);
        String id = options.remove(ReplayOptions.ID);
        String acceptGap = options.remove(ReplayOptions.ACCEPT_GAP);
        String keepBacklog = options.remove(ReplayOptions.KEEP_BACKLOG);
        if (from == null || id == null || !options.isEmpty()) {
            throw malformed();
        }
        return ReplayOptions.of(from, id, acceptGap, keepBacklog);
    }

    /** Percent-decodes a value. A plus sign is kept, because time zone offsets contain one. */
    private static String decode(String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static MqttException malformed() {
        return MqttException.of(ErrorCode.INVALID_PARAMETER, "Expected the payload replayFrom=<start>&replayId=<name>");
    }
}
