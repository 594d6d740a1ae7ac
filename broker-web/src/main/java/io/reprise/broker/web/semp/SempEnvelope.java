package io.reprise.broker.web.semp;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Builds the envelope of every management response: {@code data}, {@code links} and {@code meta}. Stateless. */
public final class SempEnvelope {
    private static final int MAX_URI_LENGTH = 2_000;
    private static final Pattern PARAMETER = Pattern.compile("([?&][^=&?]*+=)[^&]*");

    private SempEnvelope() {}

    public static Map<String, Object> error(String method, String uri, ErrorCode code, int status, String text) {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("code", code.semp().code());
        error.put("description", text);
        error.put("status", code.semp().name());
        Map<String, Object> meta = meta(method, uri, status);
        meta.put("error", error);
        return new LinkedHashMap<>(Map.of("meta", meta));
    }

    static Map<String, Object> meta(String method, String uri, int status) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("method", ErrorText.truncate(method));
        request.put("uri", ErrorText.truncate(withoutSecrets(uri), MAX_URI_LENGTH));
        Map<String, Object> meta = new LinkedHashMap<>();
        meta.put("request", request);
        meta.put("responseCode", status);
        return meta;
    }

    static Map<String, Object> success(SempCall call, Object data, Object links, Map<String, Object> extraMeta) {
        Map<String, Object> meta = meta(call.method(), call.requestUri(), 200);
        meta.putAll(extraMeta);
        Map<String, Object> envelope = new LinkedHashMap<>();
        envelope.put("data", data);
        envelope.put("links", links);
        envelope.put("meta", meta);
        return envelope;
    }

    static Map<String, Object> warnings(List<String> warnings) {
        return warnings.isEmpty() ? Map.of() : Map.of("warnings", warnings);
    }

    private static String withoutSecrets(String uri) {
        return PARAMETER.matcher(uri).replaceAll(match -> ErrorText.isSecret(match.group(1)) ? "$1hidden" : "$0");
    }
}
