package io.reprise.broker.web.openapi;

import java.util.Map;

/**
 * Derives the id of a management operation from its verb and path, following SEMP, e.g. {@code createMsgVpnQueue}. The
 * three APIs share one document, so the ids of the monitor API start with {@code monitor}. Stateless.
 */
final class OperationId {
    private static final String ROOT = "SEMP/v2/";
    private static final Map<String, String> CONFIG_VERBS =
            Map.of("GET", "get", "POST", "create", "PUT", "replace", "PATCH", "update", "DELETE", "delete");

    private OperationId() {}

    static String of(String verb, String path) {
        String[] segments = path.substring(ROOT.length()).split("/");
        StringBuilder id = new StringBuilder(prefix(segments[0], verb));
        if (segments.length == 1) {
            id.append("Broker");
        }
        for (int i = 1; i < segments.length; i++) {
            if (!segments[i].startsWith("{")) {
                boolean last = i == segments.length - 1;
                id.append(Segment.idPart(segments[i], last && verb.equals("GET")));
            }
        }
        return id.toString();
    }

    private static String prefix(String api, String verb) {
        return switch (api) {
            case "action" -> "do";
            case "monitor" -> "monitor";
            default -> CONFIG_VERBS.getOrDefault(verb, verb);
        };
    }
}
